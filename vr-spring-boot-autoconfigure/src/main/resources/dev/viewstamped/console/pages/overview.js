import { healthOf, isClient, membersOf, nameOf, standbysOf } from '../group.js';
import { activityCard } from '../overview/activity.js';
import { crashButton, demoCard } from '../overview/demo.js';
import { picture } from '../overview/picture.js';
import { pollTimeline, timelineCard } from '../overview/timeline.js';
import { memberName, stateBadge } from '../parts.js';
import { status } from '../status.js';
import { banner, card, el, formatCount, formatDuration, formatNumber, formatSize, icon, stats, table } from '../ui.js';
import { clockWarnings } from './clocks.js';
import { connectionsCard, witnessFigures } from './members.js';
import { offersRecovery } from './recovery.js';

export default function overview(page) {
	page.followStatus();
	const demo = page.poll('demo', { intervalMillis: 1000 });
	const timeline = pollTimeline(page);
	const activity = activityCard(page, timeline);
	return (node) => [
		headline(node),
		node.condition && !status.error && banner((node.status === 'stopped') ? 'danger' : 'warn', el('strong', `Condition ${node.condition.code}. `),
			node.condition.message, node.condition.code === 'diverged' && el('.row', el('a.button.small', { href: '#/members' }, 'Go to repair')),
			offersRecovery(node) && el('.row', el('a.button.small', { href: '#/members' }, 'Go to recovery'))),
		!status.error && clockWarnings(node),
		demo.data && node.configuration && demoCard(node, demo.data),
		isClient(node) ? connectionsCard(node) : node.configuration && groupCard(node, demo.data),
		witnessFigures(node),
		el('.overview-history', { key: 'history' }, activity(), !isClient(node) && timelineCard(timeline)),
		node.log && figures(node),
	];
}

function headline(node) {
	const { tone, sentence, explanation } = status.error
		? { sentence: `Unknown: ${nameOf(node).toLowerCase()} does not answer`, explanation: 'What follows is the last thing that it reported.' }
		: healthOf(node);
	return el('.headline', { key: 'headline', class: tone ?? 'neutral' }, icon(tone ?? 'info'), el('div', el('h1', sentence), el('p.muted', explanation)));
}

function groupCard(node, demo) {
	const members = membersOf(node);
	const standbys = standbysOf(node);
	const rows = [...members, ...standbys];
	return card({ key: 'group' }, el('.group',
		el('figure', picture(members, standbys), el('figcaption.muted.small.num', `View ${formatNumber(node.view)} · epoch ${formatNumber(node.epoch)}`)),
		el('div', table({
			caption: 'Members', rows, key: (member) => member.memberId,
			columns: [
				{ label: 'Member', cell: memberName },
				{ label: 'State', cell: stateBadge },
				{ label: 'Contact', class: 'num', cell: contact },
				// Only the primary knows the lag
				node.role === 'primary' && rows.length > 1 && { label: 'Lag', class: 'num', cell: ({ lag }) => lag !== undefined && formatCount(lag, 'op') },
				demo && { label: 'Actions', class: 'actions', cell: (member) => crashButton(member, demo) },
			],
		}))));
}

function contact({ self, reachable, roundTripMillis, silentMillis }) {
	if (self) {
		return el('span.muted', 'Local');
	}
	if (reachable) {
		return roundTripMillis !== undefined && el('span', { title: 'Round trip' }, formatDuration(roundTripMillis));
	}
	return el('span.muted', (silentMillis === undefined) ? 'None' : `${formatDuration(Math.max(1000, Math.floor(silentMillis / 1000) * 1000))} ago`);
}

function figures({ state, log, checkpoint, journal, transfer }) {
	return stats(
		state && { label: 'State', value: formatSize(state.sizeBytes), detail: `of a quota of ${formatSize(state.quotaBytes)}`,
			tone: state.sizeBytes >= 0.8 * state.quotaBytes && 'warn' },
		{ label: 'Log', value: formatSize(log.bytes), detail: formatCount(log.entries, 'entry', 'entries') },
		checkpoint && ((checkpoint.ageMillis === undefined) ? { label: 'Checkpoint', value: 'None yet' }
			: { label: 'Checkpoint', value: `${formatDuration(Math.max(1000, Math.round(checkpoint.ageMillis / 1000) * 1000))} ago`, detail: `at op ${formatNumber(checkpoint.opNumber)}` }),
		journal ? { label: 'Journal', value: formatSize(journal.bytes), detail: `last sync took ${formatDuration(journal.lastSyncMillis)}` }
			: { label: 'Storage', value: 'Memory', detail: 'lost if all members stop' },
		transfer && { label: 'State transfer', value: `${transfer.percent}%`, detail: `${formatSize(transfer.bytes)} from member ${transfer.from}` });
}
