// What an application receives for a profile, and from which source.

import { read, url } from '../api.js';
import { load, loaded } from '../load.js';
import { byKey, keyLink, Listing, matches, sameSource, sourceName, valuePreview } from '../parts.js';
import { can } from '../session.js';
import { badge, banner, card, el, emptyState, formatCount, table } from '../ui.js';

export default function effective(source, { query, signal }) {
	// The order of Spring Cloud Config: the first source that has a key wins
	const sources = [...new Set([source.profile, 'default'])].flatMap((profile) =>
		[...new Set([source.application, 'application'])].map((application) => ({ application, profile })));
	const readable = sources.filter((it) => it.application === source.application || can('reader', it.application));
	const candidates = load(signal, async () => (await read(url('effective', { application: source.application, profile: source.profile }), signal))
		.map(({ entry, overridden }) => ({ ...entry, overridden })).sort(byKey), (change) => readable.some((it) => sameSource(it, change)));
	const listing = new Listing(query);
	return () => [
		readable.length < sources.length && banner('info', 'You may not read the keys that all applications share, so they are missing here.'),
		loaded(candidates, (all) => {
			const found = all.filter((entry) => matches(entry, listing.filter));
			const { rows, pager } = listing.page(found);
			return [
				el('p.muted.small', `The first source that has a key or a list wins: ${readable.map(sourceName).join(', then ')}. Placeholders are not resolved.`),
				card({ key: 'effective', footer: pager },
					el('.card-toolbar', listing.filterInput('Filter keys and values'), el('span.muted.small', { role: 'status' }, formatCount(found.length, 'key'))),
					el('.entries', table({
						caption: 'Effective configuration', rows, key: (entry) => entry.key, empty: emptyState('search', 'No keys'),
						columns: [
							{ label: 'Key', cell: (entry) => keyLink(entry, listing.filter) },
							{ label: 'Value', class: 'value-cell', cell: (entry) => [valuePreview(entry, listing.filter),
								entry.overridden.map((other) => el('.overridden', el('s', valuePreview(other)),
									el('span', other.key !== entry.key && `as ${other.key} `, `in ${sourceName(other)}`)))] },
							{ label: 'Source', class: 'meta', cell: (entry) => badge(sourceName(entry), sameSource(entry, source) && 'info') },
						],
					}))),
			];
		}),
	];
}
