import { itemPath, write } from '../endpoint.js';
import { actionButton, confirmAndPerform, loaded, progressBar, readOnlyNote, stateBadge, twoLines } from '../parts.js';
import { badge, card, el, emptyState, formatSize, pageHeader, table } from '../ui.js';

const PHASES = {
	stale: { label: 'Stale', tone: 'warn' },
	building: { label: 'Building', tone: 'info' },
	complete: { label: 'Complete', tone: 'ok' },
};

export default function indexes(page) {
	const feed = page.poll('indexes');
	return () => [
		pageHeader('Indexes', 'The primary builds a new index in the background. Queries can use it once it is complete.'),
		loaded(feed, ({ indexes: rows }) => [
			rows.some((index) => !index.declared) && readOnlyNote(),
			card({ key: 'indexes' }, table({
				caption: 'Indexes', rows, key: (index) => `${index.map}/${index.name}`,
				empty: emptyState('list', 'No indexes', ['A bean declares one with ', el('code', 'ReplicatedMap.index()'), '.']),
				columns: [
					{ label: 'Index', class: 'wide', cell: (index) => twoLines(el('.row', el('span.name', index.name), index.unique && badge('Unique'),
						!index.declared && badge('Undeclared', 'warn')), `of ${index.map}`) },
					{ label: 'State', cell: (index) => twoLines(stateBadge(index.failure ? { label: 'Failed', tone: 'danger' } : PHASES[index.phase]),
						index.failure && `${index.failure}. The build continues when you correct the entry.`) },
					{ label: 'Progress', cell: (index) => progressBar(index.progress, `Progress of ${index.name}`, index.failure) },
					{ label: 'Size', class: 'num', cell: (index) => formatSize(index.bytes) },
					{ label: 'Actions', class: 'actions', cell: (index) => !index.declared
						&& actionButton('Drop', () => drop(index), { style: 'small danger', name: `Drop ${index.name} of ${index.map}` }) },
				],
			})),
		]),
	];
}

function drop({ map, name }) {
	confirmAndPerform({
		title: `Drop the index ${name}?`, confirm: 'Drop', danger: true, action: () => write('DELETE', itemPath('indexes', map, name)),
		body: `The entries of ${map} stay. A release that declares the index later builds it again.`,
	});
}
