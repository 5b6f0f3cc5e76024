import { itemPath, write } from '../endpoint.js';
import { actionButton, confirmAndPerform, loaded, readOnlyNote } from '../parts.js';
import { badge, card, el, emptyState, formatCount, formatNumber, formatSize, link, pageHeader, stats, table } from '../ui.js';
import entries from './entries.js';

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
