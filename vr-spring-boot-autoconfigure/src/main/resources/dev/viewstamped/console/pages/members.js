import { write } from '../endpoint.js';
import { isClient, membersOf, standbysOf, toleranceOf } from '../group.js';
import { decisionsCard, pollTimeline } from '../overview/timeline.js';
import { actionButton, confirmAndPerform, memberName, readOnlyNote, releaseOf, stateBadge, twoLines } from '../parts.js';
import { banner, card, el, emptyState, field, formatCount, formatDuration, formatNumber, formatSize, icon, pageHeader, stats, table } from '../ui.js';
import { clockWarnings, clocksCard } from './clocks.js';
import { MIN_MEMBERS, changeMembers, joinInstructions, whyQuorumsAreFixed } from './reconfiguration.js';
import { recoveryBanners } from './recovery.js';

const PHASES = { warming: 'Copying the state', committing: 'Committing', transitioning: 'Starting the epoch', complete: 'Complete' };

export default function members(page) {
	page.followStatus();
	const change = page.poll('reconfiguration', { intervalMillis: 1000 });
	const timeline = pollTimeline(page);
	return (node) => {
		const description = node.autopilot
			? `The group keeps ${node.autopilot.members} voters by itself, and replaces one that is silent for ${formatDuration(node.autopilot.replaceAfterMillis)} if it has a standby.`
			: 'The replicas that vote. The group keeps serving while you add, replace and remove them.';
		if (!node.configuration) {
			return [
				pageHeader('Members', description),
				banner('info', isClient(node) ? 'This application is a client, and knows only the members that it connects to.' : 'This replica has not joined the group yet.',
					' To change the group, open the console of a member.'),
				connectionsCard(node),
			];
		}
		const current = membersOf(node);
		const refusal = change.data && !['none', 'complete'].includes(change.data.state) && 'Another change of the members is in progress.';
		return [
			pageHeader('Members', description,
				actionButton('Transfer leadership', () => transferLeadership(node), { style: '', iconName: 'swap', refusal: whyNoTransfer(node) }),
				!node.autopilot && actionButton('Change quorums', () => changeMembers(node, { onlyQuorums: true }), { style: '', refusal: refusal || whyQuorumsAreFixed(node, current.length) }),
				!node.autopilot && actionButton('Add members', () => changeMembers(node), { style: 'primary', iconName: 'plus', refusal })),
			readOnlyNote(),
			node.condition?.code === 'diverged' && banner('danger', el('strong', 'This replica has diverged. '), node.condition.message,
				el('.row', actionButton('Repair', () => repair(node)))),
			node.condition?.code === 'group-mismatch' && node.condition.message.includes('/actuator/vr/repair') && banner('danger', el('strong', 'This replica belongs to another group. '),
				node.condition.message, el('.row', actionButton('Repair', () => repair(node)))),
			recoveryBanners(node),
			node.controllers?.map(controllerBanner),
			clockWarnings(node),
			figures(node),
			change.data && (node.autopilot ? refusal : change.data.state !== 'none') && progressCard(change.data),
			card({ key: 'members' }, memberTable(node, current, refusal)),
			node.autopilot && decisionsCard(timeline),
			witnessFigures(node),
			clocksCard(node),
			standbysCard(node, change.data),
		];
	};
}

/** The members as a client or a joining replica knows them. */
export function connectionsCard(node) {
	return card({ title: 'Connections' }, table({
		caption: 'Connections', rows: node.peers ?? [], key: (peer) => peer.address,
		empty: emptyState('server', 'No connections yet'),
		columns: [
			{ label: 'Address', cell: (peer) => twoLines(peer.address, peer.memberId !== undefined && `Member ${peer.memberId}`) },
			{ label: 'State', cell: (peer) => stateBadge(peer.connected ? { label: 'Connected', tone: 'ok' } : { label: 'Not connected' }) },
		],
	}));
}

function figures(node) {
	const { size, available, replication, viewChange, spare, spareBackups, serving, tone } = toleranceOf(node);
	const max = node.quorum.replicationQuorumMax;
	const canLose = (now) => !serving ? 'No quorum' : (now > 0) ? now : 'None';
	const withAll = (quorum, now) => now < size - quorum && el('div', `${size - quorum || 'none'} if all are available`);
	const differ = replication < viewChange;
	return stats(
		{ label: 'Available', value: `${available} of ${size}`, detail: `in epoch ${formatNumber(node.epoch)}` },
		{ label: differ ? 'Replication quorum' : 'Quorum', value: replication,
			detail: [differ ? 'for a write' : 'for a write or a new primary', max && el('div', `limited to ${max}`)] },
		differ && { label: 'View-change quorum', value: viewChange, detail: 'for a new primary', tone: available < viewChange && 'warn' },
		{ label: 'Can lose now', value: canLose(spare), tone, detail: ['including the primary', withAll(viewChange, spare)] },
		differ && { label: 'Backups it can lose', value: canLose(spareBackups), detail: ['while the primary lives', withAll(replication, spareBackups)] });
}

/** The log of a witness that keeps nothing else, if the group has one. Only that witness knows how full it is. */
export function witnessFigures(node) {
	const member = membersOf(node).find((it) => it.witness?.keep === 'log');
	if (!member) {
		return null;
	}
	const { baseOpNumber, stableOpNumber, underReplicated, logUsage, maxLogBytes } = node.witness;
	const usage = (logUsage === undefined)
		? { value: member.reachable ? formatCount(Math.max(0, node.commitNumber - baseOpNumber), 'entry', 'entries') : 'Unknown',
			detail: [member.consoleUrl ? el('a', { href: member.consoleUrl + location.hash }, 'Its console') : 'Its console', ' shows how full it is'] }
		: { value: `${Math.floor(logUsage * 100)}% full`, detail: maxLogBytes && `of ${formatSize(maxLogBytes)}` };
	return stats(
		{ label: 'Log of the witness', ...usage, tone: underReplicated ? 'danger' : logUsage > 0.5 && 'warn' },
		{ label: 'Base op-number', value: formatNumber(baseOpNumber), detail: 'the witness has dropped entries up to here', tone: underReplicated && 'danger' },
		{ label: 'Stable op-number', value: formatNumber(stableOpNumber), detail: 'enough full members have entries up to here' });
}

function memberTable(node, current, refusal) {
	const tooFew = current.length <= MIN_MEMBERS && `A group cannot shrink to fewer than ${MIN_MEMBERS} members. Replace the member instead.`;
	return table({
		caption: 'Members', rows: current, key: (member) => member.memberId,
		columns: [
			{ label: 'Member', cell: memberName },
			{ label: 'State', cell: stateBadge },
			{ label: 'Release', cell: releaseOf },
			!node.autopilot && { label: 'Actions', class: 'actions', cell: (member) => [
				actionButton('Replace', () => changeMembers(node, { leaving: member, replace: true }), { name: `Replace member ${member.memberId}`, refusal }),
				actionButton('Remove', () => changeMembers(node, { leaving: member }), { style: 'small danger', name: `Remove member ${member.memberId}`, refusal: refusal || tooFew }),
			] },
		],
	});
}

function standbysCard(node, change) {
	const standbys = standbysOf(node);
	const lag = (standby) => change?.members.find((it) => it.memberId === standby.memberId)?.lag;
	const description = `A standby ${node.autopilot ? 'serves the application' : 'copies the state'} but does not vote. Every new member starts as one.`;
	return card({ title: 'Standbys', description },
		standbys.length > 0 && table({
			caption: 'Standbys', rows: standbys, key: (standby) => standby.memberId,
			columns: [
				{ label: 'Standby', cell: memberName },
				{ label: 'State', cell: stateBadge },
				{ label: 'Lag', class: 'num', cell: (standby) => (lag(standby) === undefined) ? 'Unknown' : formatCount(lag(standby), 'op') },
			],
		}),
		el('.card-body.stack.tight', node.autopilot ? el('p.muted', 'To get a standby, start another instance.') : joinInstructions(node)));
}

function progressCard({ epoch, state, members: progress, waitingFor }) {
	const reached = Object.keys(PHASES).indexOf(state);
	const replaced = progress.filter((member) => member.state === 'replaced').map((member) => member.address);
	if (state === 'complete') {
		return banner('ok', el('strong', `The change to epoch ${epoch} is complete. `),
			replaced.length > 0 && `You can stop ${replaced.join(' and ')} once retired. `,
			'If the members have changed, update ', el('code', 'vr.members'), ' on all members and clients. Where it still has the old list, set ', el('code', 'vr.bootstrap=never'), '.');
	}
	return card({ title: 'The members are changing' }, el('.card-body.stack.tight',
		el('ol.phases', Object.values(PHASES).map((label, index) => el('li', { 'aria-current': (index === reached) ? 'step' : null },
			el('span.marker', { class: (index < reached) ? 'ok' : (index === reached) ? 'info' : 'neutral' }, (index < reached) ? icon('check') : index + 1), label))),
		waitingFor && el('p.muted', waitingFor)));
}

function controllerBanner({ name, lastAction, blocked }) {
	return banner(blocked ? 'warn' : 'info', el('strong', `The controller ${name} manages this group, and may undo changes that you make here. `),
		blocked?.message ?? lastAction);
}

function whyNoTransfer(node) {
	const { size, available, viewChange } = toleranceOf(node);
	if (size === 1) {
		return 'A group of one has no backup.';
	}
	if (available < viewChange) {
		return `Choosing a new primary needs ${viewChange} members, and the group has ${available} available.`;
	}
	return successorsOf(node).length === 0 && 'No other full member is available, and a witness never becomes the primary.';
}

function transferLeadership(node) {
	confirmAndPerform({
		title: 'Transfer leadership?', confirm: 'Transfer',
		action: (form) => write('POST', ['leadership-transfer', form.get('member')].filter(Boolean).join('/')),
		body: [
			el('p', `${node.primary ? `Member ${node.primary.memberId}` : 'The primary'} gives up its role. Writes pause for a moment, and none is lost.`),
			field('New primary', el('select', { name: 'member' }, el('option', { value: '' }, 'Any backup that is up to date'),
				successorsOf(node).map(({ memberId, address }) => el('option', { value: memberId }, `Member ${memberId} at ${address}`)))),
		],
	});
}

function successorsOf(node) {
	return membersOf(node).filter((member) => member.available && member.state !== 'primary' && !member.witness);
}

function repair(node) {
	confirmAndPerform({
		title: 'Repair this replica?', confirm: 'Repair', danger: true, typeToConfirm: node.group, action: () => write('POST', 'repair'),
		body: `The replica ${(node.storage === 'durable') ? 'sets its data aside' : 'discards its state'}, and fetches the state of the running group. This needs a quorum of the other members.`,
	});
}
