import { write } from '../endpoint.js';
import { actionButton, confirmAndPerform, loaded, readOnlyNote, stateBadge, twoLines } from '../parts.js';
import { banner, card, el, emptyState, formatCount, formatDuration, formatNumber, pageHeader, stats, svg, table } from '../ui.js';

const COLUMNS = 256;

/** The age at which the alert VrPartitionLocked fires. */
const OVERDUE_MILLIS = 10_000;

const STATES = {
	active: { label: 'Active', tone: 'ok' },
	joining: { label: 'Joining', tone: 'info' },
	draining: { label: 'Draining', tone: 'info' },
	retired: { label: 'Retired' },
};

export default function groups(page) {
	const feed = page.poll('groups');
	return (node) => [
		pageHeader('Groups', 'How the partitioned maps are spread over the groups of this application.'),
		loaded(feed, (overview) => [
			overview.groups.filter((group) => group.waitingFor).map((group) => el('div', { key: 'drain' },
				banner('info', el('strong', `Group ${group.number} is draining. `), `It waits for ${group.waitingFor}.`))),
			overview.groups.length > 1 && readOnlyNote(),
			figures(overview),
			card({ key: 'groups' }, groupTable(overview.groups, node)),
			card({ title: 'Slots', description: 'Each square is one slot, in the color of its group. A hash assigns partitions to slots, and slots to groups.' },
				el('.card-body', slotPicture(overview)), overview.moves.length > 0 && moveTable(overview.moves)),
			card({ title: 'Oldest partition locks', description: 'A transaction holds its locks for a few milliseconds. They remain while its coordinator has no quorum.' },
				lockTable(overview.oldestLocks)),
		]),
	];
}

function figures({ groups: all, slotsToMove = 0, oldestLocks: [oldest] }) {
	const serving = all.filter((group) => group.primary).length;
	const silent = all.filter((group) => !group.reachable).length;
	return stats(
		{ label: 'Groups with a primary', value: `${serving} of ${all.length}`, tone: (serving < all.length) && 'danger' },
		{ label: 'Partitioned entries', value: formatNumber(all.reduce((sum, group) => sum + (group.entries ?? 0), 0)),
			detail: silent > 0 && `without ${formatCount(silent, 'unreachable group')}` },
		{ label: 'Slots to move', value: formatNumber(slotsToMove) },
		{ label: 'Oldest lock', value: oldest ? formatDuration(oldest.ageMillis) : 'None', tone: (oldest?.ageMillis > OVERDUE_MILLIS) && 'danger' });
}

function stateOf(group) {
	if (!group.reachable) {
		return { label: 'Unreachable', tone: 'danger' };
	}
	return group.primary ? STATES[group.state] : { label: 'No primary', tone: 'danger' };
}

function groupTable(rows, node) {
	const highest = rows.findLast((group) => group.state === 'active' || group.state === 'draining');
	const drainable = highest?.number > 0 && highest.state === 'active' && highest.primary && highest;
	return table({
		caption: 'Groups', rows, key: (group) => group.number,
		columns: [
			{ label: 'Group', class: 'nowrap', cell: (group) => twoLines([swatch(group.number), el('span.name', `Group ${group.number}`),
				node.role && group.number === node.groupNumber && el('span.muted.small', ' · this one')], group.id && el('span.mono', { title: group.id }, group.id.slice(0, 8))) },
			{ label: 'State', cell: (group) => twoLines(stateBadge(stateOf(group)), group.problem) },
			{ label: 'Primary', class: 'nowrap', cell: ({ primary }) => primary ? twoLines(`Member ${primary.memberId}`, primary.address) : unknown() },
			{ label: 'Slots', class: 'num', cell: ({ slots, targetSlots = slots }) => twoLines(formatNumber(slots), targetSlots !== slots && `target ${formatNumber(targetSlots)}`) },
			{ label: 'Entries', class: 'num', cell: (group) => group.reachable ? formatNumber(group.entries) : unknown() },
			{ label: 'Locks', class: 'num', cell: (group) => group.reachable ? formatNumber(group.locks) : unknown() },
			drainable && { label: 'Actions', class: 'actions', cell: (group) => group === drainable
				&& actionButton('Drain', () => drain(group), { style: 'small danger', name: `Drain group ${group.number}` }) },
		],
	});
}

function unknown() {
	return el('span.muted', 'Unknown');
}

/** Steps of the golden angle keep the hues of any number of groups apart. */
function colorOf(number) {
	return `oklch(${[0.58, 0.8, 0.69][number % 3]} 0.13 ${(275 + number * 137.5) % 360})`;
}

function swatch(number) {
	return svg('svg.group-swatch', { viewBox: '0 0 1 1', 'aria-hidden': true }, svg('rect', { width: 1, height: 1, fill: colorOf(number) }));
}

/** The share of each group as a bar, and below it the slots. A slot whose owner is unknown stays empty. */
function slotPicture({ groups: all, slotOwners }) {
	const rows = slotOwners.length / COLUMNS;
	const shares = all.map(({ number, slots }) => `group ${number} owns ${formatCount(slots, 'slot')}`).join(', ');
	let offset = 0;
	return svg('svg.slots', { viewBox: `0 0 ${COLUMNS} ${rows + 4}`, role: 'img', 'aria-label': shares }, all.map(({ number, slots }) => {
		const squares = [...slotOwners].flatMap((owner, slot) =>
			(parseInt(owner, 16) === number) ? `M${slot % COLUMNS} ${4 + Math.floor(slot / COLUMNS)}h.8v.8h-.8z` : []);
		const x = offset;
		offset += slots / rows;
		return svg('g', { key: number, fill: colorOf(number) }, svg('title', `Group ${number}`),
			svg('rect', { x, width: slots / rows, height: 2.5 }), svg('path', { d: squares.join('') }));
	}));
}

function moveTable(rows) {
	return el('.moves', table({
		caption: 'Moves in progress', rows,
		columns: [
			{ label: 'Move in progress', cell: (move) => `From group ${move.from} to group ${move.to}` },
			{ label: 'Slots', class: 'num', cell: (move) => formatNumber(move.slots) },
			{ label: 'Running for', class: 'num', cell: (move) => formatDuration(move.ageMillis) },
		],
	}));
}

function lockTable(rows) {
	return table({
		caption: 'Oldest partition locks', rows, empty: emptyState('lock', 'No partition is locked'),
		columns: [
			{ label: 'Command', cell: (lock) => el('span.name', lock.command) },
			{ label: 'Locks', cell: (lock) => `${lock.slots ? formatCount(lock.slots, 'slot') : formatCount(lock.partitions, 'partition')} in group ${lock.group}` },
			{ label: 'Coordinator', cell: (lock) => `Group ${lock.coordinator}` },
			{ label: 'Held for', class: 'num', cell: (lock) => formatDuration(lock.ageMillis) },
		],
	});
}

function drain({ number, slots }) {
	confirmAndPerform({
		title: `Drain group ${number}?`, confirm: 'Drain', danger: true, typeToConfirm: `group ${number}`, action: () => write('DELETE', `groups/${number}`),
		body: `Its ${formatCount(slots, 'slot')} move to the other groups while the application serves, and it then retires. This cannot be canceled, so check that the others have room for its entries.`,
	});
}
