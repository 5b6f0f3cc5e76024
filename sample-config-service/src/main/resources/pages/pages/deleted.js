// The deleted keys of a profile that can still be restored.

import { prune, restore } from '../actions.js';
import { read, url } from '../api.js';
import { load, loaded } from '../load.js';
import { button, byline, cursorPager, keyLink, sameSource, sourceName } from '../parts.js';
import { can } from '../session.js';
import { card, el, emptyState, table } from '../ui.js';

export default function deleted(source, { path, query, signal }) {
	const page = load(signal, () => read(url('deleted', source, '', { cursor: query.get('cursor') }), signal), (change) => sameSource(change, source));
	return () => loaded(page, ({ content, nextCursor }) => card({
		title: 'Deleted keys', description: 'A key can be restored for as long as its value is in the history.',
		actions: can('operator', source.application) && button('Prune history', 'trash', () => prune(source, `all keys of ${sourceName(source)}`), 'small'),
		footer: cursorPager(path, query, 'cursor', nextCursor),
	}, table({
		caption: 'Deleted keys', rows: content.map((entry) => ({ ...source, ...entry })), key: (entry) => entry.key,
		empty: emptyState('trash', 'No deleted keys'),
		columns: [
			{ label: 'Key', cell: (entry) => keyLink(entry) },
			{ label: 'Deleted', cell: (entry) => byline(entry.author, entry.time) },
			can('editor', source.application) && { label: 'Actions', class: 'actions',
				cell: (entry) => el('button.small', { 'aria-label': `Restore ${entry.key}`, onclick: () => restore(entry) }, 'Restore') },
		],
	})));
}
