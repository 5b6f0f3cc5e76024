// Search in the names and plain values of all applications that the user may read.

import { read, url } from '../api.js';
import { pathOf } from '../draft.js';
import { load, loaded } from '../load.js';
import { cursorPager, keyLink, LITERAL, sourceLink, sourceName, valuePreview } from '../parts.js';
import { card, el, emptyState, formatCount, icon, link, pageHeader, table } from '../ui.js';

export default function search({ path, query, signal }) {
	const text = query.get('q') ?? '';
	const result = text && load(signal, () => read(url('search', {}, '', { q: text, after: query.get('after') }), signal));
	const onsubmit = (event) => {
		event.preventDefault();
		location.hash = link(path, { q: new FormData(event.target).get('q') });
	};
	queueMicrotask(() => document.querySelector('[role=search] input').focus());
	return () => [
		pageHeader('Search', 'Finds text in applications, profiles, keys and values, ignoring case. The values of secrets are not searched.'),
		el('form.toolbar', { role: 'search', onsubmit },
			el('.search-box.wide', icon('search'), el('input', { type: 'search', name: 'q', 'aria-label': 'Text to find', placeholder: 'A key, a host name, a feature flag', maxlength: 500, value: text, ...LITERAL })),
			el('button.primary', 'Find')),
		result && loaded(result, ({ entries, nextAfter }) => [
			entries.length > 0 && el('p.muted.small', { role: 'status' }, formatCount(entries.length, 'match', 'matches'), (nextAfter || query.has('after')) && ' on this page'),
			card({ key: 'matches', footer: cursorPager(path, query, 'after', nextAfter) }, el('.entries', table({
				caption: 'Matches', rows: entries, key: pathOf, empty: emptyState('search', 'Nothing found', `No name or value contains "${text}".`),
				columns: [
					{ label: 'Key', cell: (entry) => keyLink(entry, text) },
					{ label: 'Value', class: 'value-cell', cell: (entry) => valuePreview(entry, text) },
					{ label: 'Source', class: 'meta', cell: (entry) => el('a.small', { href: sourceLink(entry) }, sourceName(entry)) },
				],
			}))),
		]),
	];
}
