// The diff of the staged changes. They are saved in one request, on the condition that nobody else has changed them.

import { readEntry, url, write } from '../api.js';
import { connection } from '../connection.js';
import { valueDiff } from '../diff.js';
import { draft, pathOf, staged, unstage } from '../draft.js';
import { editEntry } from '../editor.js';
import { redraw } from '../events.js';
import { load } from '../load.js';
import { button, changeItem, commentField, download, iconButton, sameSource, sourceLink, typeBadge, typeOf } from '../parts.js';
import { banner, card, dialog, el, emptyState, formatCount, pageHeader, toast } from '../ui.js';
import { conflictItem } from './conflict.js';

/** The request that is in progress or has failed, as { saving } or { error }. It outlives the page. */
let attempt = {};

export default function changes({ signal }) {
	attempt = (attempt.saving || attempt.error?.outcomeUnknown) ? attempt : {};
	const current = load(signal, async () => new Map(await Promise.all([...draft.changes.values()]
		.map(async (change) => [pathOf(change), await readEntry(change, signal)]))), staged);
	return () => {
		const all = [...draft.changes.values()];
		if (all.length === 0) {
			return [pageHeader('Changes'), card({}, emptyState('check', 'No unsaved changes',
				'Edits wait here until you save them together as one revision.', el('a.button', { href: '#/configs' }, 'Browse applications')))];
		}
		// While the outcome is open, the other writer may be this user's own request
		const settled = !attempt.saving && !attempt.error?.outcomeUnknown;
		const theirs = (change) => current.data?.get(pathOf(change));
		const conflicts = all.filter((change) => settled && theirs(change) !== undefined && theirs(change)?.revision !== change.base?.revision);
		return [
			pageHeader('Review changes', 'All of them are saved as one revision, or none is.',
				(connection.unreachable || attempt.error) && button('Download', 'download', () => downloadChanges(all)),
				button('Discard all', 'trash', () => discard(all))),
			el('.stack', { key: 'conflicts', role: 'alert' }, conflicts.length > 0 && banner('warn',
				el('strong', `Someone else has changed ${formatCount(conflicts.length, 'key')} since you started. `), 'Nothing is saved until you choose what to keep.')),
			card({ key: 'changes' }, conflicts.map((change) => conflictItem(change, theirs(change))),
				all.filter((change) => !conflicts.includes(change)).map(item)),
			saveForm(all, conflicts, signal),
		];
	};
}

function lacksSecret({ next }) {
	return next?.secret && next.value === null;
}

function item(change) {
	const { base, next, key } = change;
	return changeItem(change, {
		label: typeBadge(typeOf(change)),
		actions: !attempt.saving && [next && iconButton(`Edit ${key}`, 'edit', () => editEntry(change)), iconButton(`Discard the change to ${key}`, 'undo', () => unstage(change))],
	}, valueDiff(base, next),
	lacksSecret(change) && banner('warn', 'The browser does not store secrets, so this one did not survive the reload. Edit the key and enter it again.'),
	base?.secret && next && !next.secret && banner('warn', 'This key will no longer be a secret. Every reader will see its new value.'));
}

function saveForm(all, conflicts, signal) {
	const obstacle = (conflicts.length > 0) ? `Resolve ${formatCount(conflicts.length, 'conflict')} first.` : all.some(lacksSecret) && 'Enter the missing secret first.';
	const onsubmit = (event) => {
		event.preventDefault();
		if (!obstacle && !attempt.saving) {
			save(all, signal);
		}
	};
	const label = attempt.saving ? 'Saving…' : attempt.error?.outcomeUnknown ? 'Try again' : `Save ${formatCount(all.length, 'change')}`;
	return el('form.card.card-body.stack.tight', { onsubmit },
		el('.submit-row', commentField({ value: draft.comment, readonly: attempt.saving, oninput: ({ target }) => draft.comment = target.value }),
			el('button.primary', { 'aria-disabled': Boolean(obstacle || attempt.saving), 'aria-describedby': obstacle ? 'obstacle' : null }, label)),
		obstacle && el('p.hint', { id: 'obstacle' }, obstacle),
		el('.stack', { key: 'error', role: 'alert' }, attempt.error && banner('danger', attempt.error.message, ' Your changes are still here.')));
}

function requestBody(all) {
	return {
		comment: draft.comment || undefined,
		changes: all.map(({ application, profile, key, base, next }) => ({
			application, profile, key, ifRevision: base?.revision ?? 0, ...next ? { value: next.value, secret: Boolean(next.secret) } : { delete: true },
		})),
	};
}

async function save(all, signal) {
	attempt = { saving: true };
	redraw();
	try {
		const { revision } = await write('POST', url('changes'), { json: requestBody(all) });
		attempt = {};
		// The user may have edited a key again while the request was in progress
		unstage(...all.filter((change) => staged(change) === change));
		toast(`Saved ${formatCount(all.length, 'change')} as revision ${revision}.`);
		if (!signal.aborted) {
			location.hash = all.every((change) => sameSource(change, all[0])) ? sourceLink(all[0]) : '#/configs';
		}
	}
	catch (error) {
		// The entries are loaded again after every write, which shows the conflicts
		attempt = (error.status === 412) ? {} : { error };
		redraw();
		if (signal.aborted) {
			toast(error.message, 'danger');
		}
	}
}

function discard(all) {
	dialog({ title: `Discard ${formatCount(all.length, 'change')}?`, body: 'What you have staged is lost.', confirm: 'Discard', danger: true, action: () => {
		attempt = {};
		unstage(...all);
	} });
}

/** The way out if this replica never comes back: the body of a request that any other replica takes. */
function downloadChanges(all) {
	const plain = all.filter((change) => !change.next?.secret);
	download('changes.json', new Blob([JSON.stringify(requestBody(plain), null, 2)], { type: 'application/json' }));
	toast(`Send this file to POST /api/v1/changes at any replica.${(plain.length < all.length) ? ' It leaves out the secrets.' : ''}`, 'info');
}
