// The members' clocks: a card for the members page, and warnings for the overview too.

import { membersOf, toleranceOf } from '../group.js';
import { memberName, stateBadge } from '../parts.js';
import { banner, card, el, formatDuration, formatNumber, table } from '../ui.js';

/** How far a rate may be from 1 before the member no longer counts towards read leases. */
const RATE_TOLERANCE = 0.05;

const PERCENT = new Intl.NumberFormat('en-US', { style: 'percent', signDisplay: 'exceptZero', minimumFractionDigits: 1 });

export function clocksCard(node) {
	if (!node.clock) {
		return null;
	}
	const members = membersOf(node);
	const known = (cell) => (member) => (member.reachable ? cell(member) : undefined) ?? el('span.muted', 'Unknown');
	return card({
		title: 'Clocks',
		description: node.clock.agreed ? `Commands use the group's time, on which a majority of the clocks agrees. Its error is at most ${formatDuration(node.clock.errorMillis)}.`
			: 'No majority of the clocks agrees, so the error of the group\'s time is unknown.',
	}, table({
		caption: 'Clocks', rows: members, key: (member) => member.memberId,
		columns: [
			{ label: 'Member', cell: memberName },
			{ label: 'Clock', cell: known(verdict) },
			{ label: 'Counts for read leases', cell: known((member) => member.clock && (countsForLeases(member, members) ? 'Yes' : 'No')) },
			{ label: 'Offset', class: 'num', cell: known(({ clock }) => (clock?.offsetMillis === undefined) ? undefined : signed(clock.offsetMillis)) },
			{ label: 'Rate', class: 'num', cell: known(({ clock }) => (clock?.rate === undefined) ? undefined : PERCENT.format(clock.rate - 1)) },
		],
	}));
}

/** A banner for each wrong clock, and one if the group serves although no majority of its clocks agrees. */
export function clockWarnings(node) {
	const disagree = node.clock?.agreed === false && node.status === 'normal' && toleranceOf(node).serving;
	return [
		membersOf(node).filter((member) => member.reachable && member.clock?.wrong).map((member) => banner('warn',
			el('strong', `The clock of member ${member.memberId} ${fault(member)}. `), consequence(member), ' Check its time synchronization.')),
		disagree && banner('warn', el('strong', 'No majority of the clocks agrees on the time. '),
			'The group serves, but the error of its time is unknown. Check that a majority of the members is reachable, and compare their clocks.'),
	];
}

function drifts({ clock }) {
	return clock?.wrong && Math.abs(clock.rate - 1) >= RATE_TOLERANCE;
}

/** The endpoint compares each rate with that of the member that answers, but what matters is the primary's. */
function countsForLeases(member, members) {
	const drifting = members.filter(drifts);
	return !drifting.some((it) => it === member || it.state === 'primary')
		&& (member.clock.countsForLeases !== false || drifting.some((it) => it.self));
}

function verdict(member) {
	if (member.clock?.wrong) {
		return stateBadge({ label: drifts(member) ? 'Wrong rate' : 'Wrong time', tone: 'warn' });
	}
	return (member.clock?.offsetMillis === undefined) ? undefined : stateBadge({ label: 'In sync', tone: 'ok' });
}

function signed(millis) {
	const text = formatDuration(Math.abs(millis));
	return (text === formatDuration(0)) ? text : `${(millis > 0) ? '+' : '-'}${text}`;
}

function fault(member) {
	const { rate, offsetMillis } = member.clock;
	if (drifts(member)) {
		return `runs ${formatNumber(Math.abs(rate - 1) * 100)}% ${(rate > 1) ? 'fast' : 'slow'}`;
	}
	return (offsetMillis === undefined) ? 'is wrong' : `is ${formatDuration(Math.abs(offsetMillis))} ${(offsetMillis > 0) ? 'ahead' : 'behind'}`;
}

function consequence(member) {
	if (!drifts(member)) {
		return 'Commands use the group\'s time, and leases are not affected.';
	}
	return (member.state === 'primary') ? 'While it is the primary, lease reads are as slow as linearizable reads, and locks may expire later.'
		: 'It does not count for read leases, and locks may expire later.';
}
