import { itemPath, write } from '../endpoint.js';
import { actionButton, loaded, perform, progressBar, readOnlyNote, stateBadge, twoLines } from '../parts.js';
import { card, el, emptyState, formatNumber, pageHeader, table, time } from '../ui.js';

const STATES = {
	waiting: { label: 'Waiting' },
	running: { label: 'Running', tone: 'info' },
	failed: { label: 'Failed', tone: 'danger' },
	missing: { label: 'Missing', tone: 'danger' },
	completed: { label: 'Completed', tone: 'ok' },
};

export default function migrations(page) {
	const feed = page.poll('migrations');
	return () => [
		pageHeader('Migrations', 'A migration rewrites every entry of a map once, while commands continue. One that fails holds up the later ones.'),
		loaded(feed, ({ migrations: rows }) => [
			rows.some((migration) => migration.state === 'failed') && readOnlyNote(),
			card({ key: 'migrations' }, table({
				caption: 'Migrations', rows, key: (migration) => `${migration.map}/${migration.name}`,
				empty: emptyState('swap', 'No migrations', ['A bean declares one with ', el('code', 'ReplicatedMap.migrate()'), '.']),
				columns: [
					{ label: 'Migration', class: 'wide', cell: ({ name, map, level }) => twoLines(el('span.name', name), `of ${map}, at level ${level}`) },
					{ label: 'State', cell: (migration) => twoLines(stateBadge(STATES[migration.state]), detail(migration)) },
					{ label: 'Progress', cell: ({ progress, name, failure }) => progressBar(progress, `Progress of ${name}`, failure) },
					{ label: 'Entries', class: 'num', cell: (migration) => formatNumber(migration.processed) },
					{ label: 'Actions', class: 'actions', cell: ({ state, map, name }) => state === 'failed'
						&& actionButton('Retry', () => perform(() => write('POST', itemPath('migrations', map, name))), { name: `Retry ${name} of ${map}` }) },
				],
			})),
		]),
	];
}

function detail({ failure, waitingFor, startedAt, completedAt }) {
	return failure ?? (waitingFor ? `for ${waitingFor}` : completedAt ? time(completedAt) : startedAt && ['since ', time(startedAt)]);
}
