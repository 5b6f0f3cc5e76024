// The applications that the user may read, with their profiles.

import { exportFile } from '../actions.js';
import { read, url } from '../api.js';
import { addEntry } from '../editor.js';
import { load, loaded } from '../load.js';
import { button, Listing, sourceLink, sourceName } from '../parts.js';
import { canForAny } from '../session.js';
import { card, el, emptyState, formatCount, pageHeader, table } from '../ui.js';
import { nothingYet } from './home.js';

export default function applications({ query, signal }) {
	const catalog = load(signal, () => read(url('configs'), signal));
	const listing = new Listing(query);
	return () => [
		pageHeader('Applications', 'Each application has one set of keys for each of its profiles.',
			catalog.data?.sources.length > 0 && [
				button('Export', 'download', () => exportFile()),
				canForAny('editor') && button('Add a key', 'plus', () => addEntry(), 'primary'),
			]),
		loaded(catalog, ({ sources }) => (sources.length > 0) ? list(sources, listing) : card({}, nothingYet())),
	];
}

/** The profiles of an application, with "default" first. */
export function profilesOf(sources) {
	return sources.toSorted((one, other) => (other.profile === 'default') - (one.profile === 'default'));
}

function list(sources, listing) {
	const found = [...Map.groupBy(sources.filter((source) => sourceName(source).toLowerCase().includes(listing.filter.toLowerCase())),
		(source) => source.application).values()].map(profilesOf);
	const { rows, pager } = listing.page(found);
	return card({ key: 'applications', footer: pager },
		el('.card-toolbar', listing.filterInput('Filter applications'), el('span.muted.small', { role: 'status' }, formatCount(found.length, 'application'))),
		table({
			caption: 'Applications', rows, key: ([first]) => first.application,
			empty: emptyState('search', 'No application or profile matches'),
			columns: [
				{ label: 'Application', cell: ([first]) => [el('a.title', { href: sourceLink(first) }, first.application),
					first.application === 'application' && el('.muted.small', 'Shared by all applications')] },
				{ label: 'Profiles', cell: (profiles) => el('.chips', profiles.map((source) =>
					el('a.button.small', { key: source.profile, href: sourceLink(source), 'aria-label': sourceName(source) }, source.profile))) },
				{ label: 'Latest revision', class: 'num', cell: (profiles) => Math.max(...profiles.map((source) => source.revision)) },
			],
		}));
}
