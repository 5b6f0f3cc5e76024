// Who did what, for operators.

import { explainConflict, prune } from '../actions.js';
import { read, url, write } from '../api.js';
import { valueDiff } from '../diff.js';
import { load, loaded } from '../load.js';
import { button, changeItem, commentField, cursorPager, keyLink, LITERAL, sourceName, typeBadge, typeOf } from '../parts.js';
import { canForAll } from '../session.js';
import { badge, card, dialog, el, emptyState, formatCount, formatNumber, icon, link, pageHeader, table, time, toast } from '../ui.js';
import { versionSides } from './entry.js';

const PAGE_SIZE = 50;

const LISTED_CHANGES = 4;

const COMPARED_CHANGES = 20;

export default function audit({ path, query, signal }) {
	const application = query.get('application');
	const log = load(signal, () => read(url('audit', {}, '', { application, before: query.get('before'), size: PAGE_SIZE }), signal));
	const onsubmit = (event) => {
		event.preventDefault();
		location.hash = link(path, { application: new FormData(event.target).get('application') || null });
	};
	return () => [
		pageHeader('Audit log', 'Every change and every revealed secret, newest first. It contains no values.',
			canForAll('operator') && button('Prune history', 'trash', () => prune({}, 'all keys of all applications'))),
		el('form.toolbar', { role: 'search', onsubmit },
			el('.search-box', icon('search'), el('input', { type: 'search', name: 'application', 'aria-label': 'Application', placeholder: 'Name of an application', value: application, ...LITERAL })),
			el('button', 'Filter')),
		loaded(log, ({ records, nextBefore, discardedThrough }) => [
			card({ key: 'records', footer: cursorPager(path, query, 'before', nextBefore, ['Newest', 'Older']) }, el('.audit', table({
				caption: 'Audit log', rows: records, key: (record) => record.revision, empty: emptyState('history', 'No records'),
				columns: [
					{ label: 'Revision', cell: (record) => [el('.row', el('strong.num', record.revision), badge(record.action))] },
					{ label: 'What', class: 'value-cell', cell: what },
					{ label: 'Who and when', cell: (record) => [el('div', record.author ?? el('span.muted', 'Anonymous')), el('.muted.small.nowrap', time(record.time))] },
					{ label: 'Actions', class: 'actions', cell: (record) => record.changes.length > 0 && el('button.small',
						{ 'aria-label': `Undo revision ${record.revision}`, onclick: () => undo(record).catch((error) => toast(error.message, 'danger')) }, 'Undo') },
				],
			}))),
			nextBefore == null && discardedThrough > 0 && el('p.muted.small', `The log is bounded. Records up to revision ${discardedThrough} have been discarded.`),
		]),
	];
}

function what({ revision, comment, changes }) {
	const line = (change) => el('.change-title', typeBadge(change.type), keyLink(change), el('span.muted.small', sourceName(change)));
	const showAll = () => dialog({ title: `Revision ${revision}`, wide: true, body: el('.stack.tight', changes.map(line)) });
	return el('.record', comment && el('p.wrap', comment), changes.slice(0, LISTED_CHANGES).map(line),
		changes.length > LISTED_CHANGES && button(`Show all ${formatNumber(changes.length)}`, null, showAll, 'small quiet'));
}

async function undo({ revision, changes }) {
	const items = await Promise.all(changes.slice(0, COMPARED_CHANGES).map((change) => undoItem(change, revision)));
	await dialog({
		title: `Undo revision ${revision}?`, confirm: 'Undo', wide: true,
		body: [
			el('p.muted', 'All of its keys get their previous values, as one new revision.'),
			items, changes.length > items.length && el('p', `And ${formatCount(changes.length - items.length, 'more key')}.`),
			commentField({ placeholder: `Undo revision ${revision}` }),
		],
		action: async (form) => {
			const result = await write('POST', url('changes', {}, `/${revision}/rollback`, { comment: form.get('comment') }))
				.catch(explainConflict('One of these keys has changed again since, so nothing was undone. Roll the keys back one by one from their history.'));
			toast(`Undone as revision ${result.revision}.`);
		},
	});
}

async function undoItem(change, revision) {
	const { versions: [version, older] } = await read(url('configs', change, '/history', { before: revision + 1, size: 2 }));
	const [before, after] = (version?.revision === revision) ? versionSides(version, older) : [];
	const known = (change.type === 'created') ? after : before;
	return changeItem(change, { label: typeBadge(typeOf({ base: change.type !== 'deleted', next: change.type !== 'created' })) },
		known ? valueDiff(after, before) : el('p.muted.small', 'The value is no longer in the history.'));
}
