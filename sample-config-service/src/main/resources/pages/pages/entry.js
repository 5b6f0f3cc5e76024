// One key: its value and its history.

import { prune, reveal, rollBack } from '../actions.js';
import { read, readEntry, url } from '../api.js';
import { valueBlock, valueDiff } from '../diff.js';
import { isSame, pathOf, stage, staged, unstage } from '../draft.js';
import { editEntry } from '../editor.js';
import { load, loaded } from '../load.js';
import { breadcrumbs, button, cursorPager, sourceLink, sourceName, typeBadge } from '../parts.js';
import { can } from '../session.js';
import { badge, card, el, emptyState, pageHeader, time } from '../ui.js';

const PAGE_SIZE = 25;

export default function entry({ path, query, signal }) {
	const [, application, profile, key] = path;
	const id = { application, profile, key };
	const state = load(signal, async () => {
		const [current, history] = await Promise.all([
			readEntry(id, signal), read(url('configs', id, '/history', { size: PAGE_SIZE, before: query.get('before') }), signal)]);
		return { current, ...history };
	}, (change) => pathOf(change) === pathOf(id));
	return () => [
		breadcrumbs([sourceName(id), sourceLink(id)]),
		pageHeader(el('span.key', key), null, state.data && can('editor', application) && actions(id, state.data.current)),
		loaded(state, ({ current, versions, nextBefore }) => [
			staged(id) && card({ title: 'Your unsaved change' }, el('.card-body', valueDiff(staged(id).base, staged(id).next))),
			current ? card({ title: 'Value', description: `Revision ${current.revision}`,
				actions: current.secret && can('operator', application) && button('Reveal', 'eye', () => reveal(id, current.revision), 'small') },
			el('.card-body', valueBlock(current)))
				: card({ key: 'Value' }, emptyState('file', (versions.length > 0) ? 'This key was deleted' : 'This key does not exist')),
			versions.length > 0 && card({
				title: 'History', description: 'Newest first. The service keeps a limited number of versions.',
				actions: versions.length > 1 && can('operator', application) && button('Prune history', 'trash', () => prune(id, key), 'small'),
				footer: cursorPager(path, query, 'before', nextBefore, ['Newest', 'Older']),
			}, el('ol.versions', versions.map((version, index) => versionItem(id, version, versions[index + 1], current)))),
		]),
	];
}

function actions(id, current) {
	return [
		staged(id) ? button('Discard change', 'undo', () => unstage(id)) : current && button('Delete', 'trash', () => stage(id, current, null)),
		(current || staged(id)) && button('Edit', 'edit', () => editEntry(id, current), 'primary'),
	];
}

/** What a version changed. "older" is the version before it, if that is known. */
export function versionSides(version, older) {
	const after = (version.type === 'deleted') ? null : version;
	if (version.previousValue != null) {
		return [{ value: version.previousValue }, after];
	}
	return [(version.type !== 'created' && older?.secret) ? older : null, after];
}

function versionItem(id, version, older, current) {
	const { revision } = version;
	const isCurrent = revision === current?.revision;
	const [before, after] = versionSides(version, older);
	const action = (label, name, onclick) => el('button.small', { key: label, 'aria-label': `${name} revision ${revision}`, onclick }, label);
	return el('li.stack.tight', { key: revision, class: isCurrent && 'current' },
		el('.spread',
			el('.change-title', el('strong', `Revision ${revision}`), typeBadge(version.type), isCurrent && badge('Current'),
				el('span.muted.small', version.author && `${version.author}, `, time(version.time))),
			after && !isCurrent && el('.row',
				version.secret && can('operator', id.application) && action('Reveal', 'Reveal', () => reveal(id, revision)),
				can('editor', id.application) && !isSame(version, current)
					&& action(current ? 'Roll back' : 'Restore', current ? 'Roll back to' : 'Restore', () => rollBack(id, version, current)))),
		version.comment && el('p.wrap', version.comment),
		(before || after) && valueDiff(before, after));
}
