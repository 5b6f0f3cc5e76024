import { itemPath, parseStored, write } from '../endpoint.js';
import { actionButton, confirmAndPerform, isMasked, loaded, maskNote, pager, readOnlyNote, valuePreview } from '../parts.js';
import { badge, card, el, emptyState, formatCount, formatNumber, formatSize, link, pageHeader, stats, table, time } from '../ui.js';

const PAGE_SIZE = 50;

const JSON_STRING = /^ *"([^"\\\0-\x1f]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*" *$/;

export default function maps(page) {
	return (page.path.length > 0) ? entries(page, page.path[0]) : inventory(page);
}

function inventory(page) {
	const feed = page.poll('maps');
	return (node) => [
		pageHeader('Maps', 'What the group stores, as this replica has it. Reading it needs no quorum.'),
		loaded(feed, ({ maps: all }) => {
			const own = all.filter((map) => map.kind !== 'library');
			const undeclared = own.some((map) => map.kind === 'undeclared');
			return [
				undeclared && readOnlyNote(),
				stats(
					{ label: 'Application entries', value: formatNumber(own.reduce((sum, map) => sum + map.entries, 0)) },
					node.state && { label: 'Size of the state', value: formatSize(node.state.sizeBytes) },
					node.state && { label: 'Quota', value: formatSize(node.state.quotaBytes) }),
				card({ title: 'Application', footer: undeclared && 'An undeclared map was written by another release. It counts towards the quota until you drop it.' },
					mapTable('Maps of the application', own, undeclared)),
				card({ title: 'Library', description: 'Their entries are never shown, because they may contain credentials.' },
					mapTable('Maps of the library', all.filter((map) => map.kind === 'library'))),
			];
		}),
	];
}

function mapTable(caption, rows, withActions) {
	return el('.map-table', table({
		caption, rows, key: (map) => map.name,
		empty: emptyState('database', 'No maps', ['A bean declares one with ', el('code', 'ReplicatedState.map()'), '.']),
		columns: [
			{ label: 'Map', cell: (map) => el('.row', (map.kind === 'library') ? map.name : el('a', { href: link(['maps', map.name]) }, map.name),
				map.kind === 'undeclared' && badge('Undeclared', 'warn')) },
			{ label: 'Entries', class: 'num', cell: (map) => formatNumber(map.entries) },
			{ label: 'Expiring', class: 'num', cell: (map) => formatNumber(map.expiringEntries) },
			{ label: 'Size', class: 'num', cell: (map) => formatSize(map.bytes + map.expiryBytes) },
			{ label: 'Indexes', class: 'num', cell: (map) => formatSize(map.indexBytes) },
			withActions && { label: 'Actions', class: 'actions', cell: (map) => map.kind === 'undeclared'
				&& actionButton('Drop', () => drop(map), { style: 'small danger', name: `Drop ${map.name}` }) },
		],
	}));
}

function drop(map) {
	confirmAndPerform({
		title: `Drop ${map.name}?`, confirm: 'Drop', danger: true, typeToConfirm: map.name, action: () => write('DELETE', itemPath('maps', map.name)),
		body: `This removes ${formatCount(map.entries, 'entry', 'entries')} and the map's indexes, and cannot be undone. Do not drop a map during a deployment.`,
	});
}

/** The table shows a key as JSON, whereas the endpoint takes a text without its quotes. */
function unquoted(key) {
	return JSON_STRING.test(key) ? JSON.parse(key) : key;
}

function entries(page, name) {
	const key = page.query.get('key');
	const feed = page.poll(itemPath('maps', name), {
		intervalMillis: 5000, parse: parseStored, query: { size: PAGE_SIZE, from: page.query.get('from'), key: key && unquoted(key) },
	});
	const onsubmit = (event) => {
		event.preventDefault();
		location.hash = link(['maps', name], { key: new FormData(event.target).get('key') || null });
	};
	return () => [
		el('nav.breadcrumbs', { 'aria-label': 'Breadcrumbs' }, el('a', { href: '#/maps' }, 'Maps'), el('span', name)),
		pageHeader(name, 'The entries in key order, as they are stored.'),
		el('form.toolbar', { role: 'search', onsubmit },
			el('input', { type: 'search', name: 'key', value: key, 'aria-label': 'Key', placeholder: 'A key, or a record as JSON' }),
			el('button', { type: 'submit' }, 'Look up')),
		loaded(feed, ({ entries: rows, next }) => [
			rows.some((entry) => isMasked(entry.key) && isMasked(entry.value)) && maskNote(),
			card({ key: 'entries', footer: pager(['maps', name], page.query, next) }, el('.entry-table', table({
				caption: 'Entries', rows, key: (entry) => entry.rawKey ?? JSON.stringify(entry.key),
				empty: emptyState('database', key ? 'No entry has this key' : 'No entries'),
				columns: [
					{ label: 'Key', cell: (entry) => (entry.rawKey === undefined) ? valuePreview(entry.key, 'Key') : el('code', entry.rawKey) },
					{ label: 'Value', cell: (entry) => valuePreview(entry.value) },
					rows.some((entry) => entry.expiresAt) && { label: 'Expires', class: 'nowrap', cell: (entry) => entry.expiresAt && time(entry.expiresAt) },
					{ label: 'Size', class: 'num', cell: (entry) => formatSize(entry.bytes) },
				],
			}))),
		]),
	];
}
