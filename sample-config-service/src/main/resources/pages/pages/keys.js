// The keys of a profile, with the user's staged changes in their places.

import { readEntries } from '../api.js';
import { draft, stage, staged, unstage } from '../draft.js';
import { editEntry } from '../editor.js';
import { load, loaded } from '../load.js';
import { byKey, byline, iconButton, keyLink, Listing, matches, sameSource, typeOf, valuePreview } from '../parts.js';
import { can } from '../session.js';
import { announce, badge, card, el, emptyState, formatCount, table } from '../ui.js';

const STAGED = { created: 'To be added', updated: 'To be changed', deleted: 'To be deleted' };

export default function keys(source, { query, signal }) {
	const entries = load(signal, () => readEntries(source, signal), (change) => sameSource(change, source));
	const listing = new Listing(query);
	return () => loaded(entries, (saved) => {
		const added = [...draft.changes.values()].filter((change) => sameSource(change, source) && !saved.has(change.key));
		// New keys come first, where the user can see them
		const all = [...added, ...[...saved.values()].sort(byKey)];
		const found = all.filter((row) => matches({ ...row, ...staged(row)?.next }, listing.filter));
		const { rows, pager } = listing.page(found);
		if (all.length === 0) {
			return card({}, emptyState('file', 'No keys', can('editor', source.application) && 'Add a key, or import a file.'));
		}
		return card({ key: 'keys', footer: pager },
			el('.card-toolbar', listing.filterInput('Filter keys and values'), el('span.muted.small', { role: 'status' }, formatCount(found.length, 'key'))),
			el('.entries', table({
				caption: 'Keys', rows, key: (row) => row.key, empty: emptyState('search', 'No key or value matches'),
				columns: [
					{ label: 'Key', cell: (row) => keyLink(row, listing.filter) },
					{ label: 'Value', class: 'value-cell', cell: (row) => value(row, listing.filter) },
					{ label: 'Last change', class: 'meta', cell: (row) => state(row, saved.get(row.key)) },
					can('editor', source.application) && { label: 'Actions', class: 'actions', cell: (row) => actions(row, saved.get(row.key)) },
				],
			})));
	});
}

function value(row, filter) {
	const change = staged(row);
	return (change && !change.next) ? el('s', valuePreview(change.base)) : valuePreview(change?.next ?? row, filter);
}

function state(row, entry) {
	const change = staged(row);
	if (!change) {
		return byline(entry.author, entry.updatedAt);
	}
	return (change.base?.revision === entry?.revision) ? badge(STAGED[typeOf(change)], 'info staged') : badge('Conflict', 'warn staged');
}

function actions(row, entry) {
	const remove = () => {
		stage(row, entry, null);
		announce('The deletion is staged, and not saved yet.');
	};
	return [
		iconButton(`Edit ${row.key}`, 'edit', () => editEntry(row, entry)),
		staged(row) ? iconButton(`Discard the change to ${row.key}`, 'undo', () => unstage(row)) : iconButton(`Delete ${row.key}`, 'trash', remove),
	];
}
