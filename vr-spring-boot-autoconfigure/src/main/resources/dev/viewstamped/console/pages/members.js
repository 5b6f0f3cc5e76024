import { write } from '../endpoint.js';
import { isClient, membersOf, standbysOf, tolerance } from '../group.js';
import { actionButton, confirmAndPerform, memberName, readOnlyNote, stateBadge, twoLines } from '../parts.js';
import { banner, card, el, emptyState, formatCount, formatNumber, icon, pageHeader, stats, table } from '../ui.js';
import { MIN_MEMBERS, changeMembers, joinInstructions } from './reconfiguration.js';

const PHASES = { warming: 'Copying the state', committing: 'Committing', transitioning: 'Starting the epoch', complete: 'Complete' };

export default function members(page) {
	page.followStatus();
	const change = page.poll('reconfiguration', { intervalMillis: 1000 });
	return (node) => {
		const description = 'The replicas that vote. The group keeps serving while you add, replace and remove them.';
		if (!node.configuration) {
			return [
				pageHeader('Members', description),
				banner('info', isClient(node) ? 'This application is a client, and knows only the members that it connects to.' : 'This replica has not joined the group yet.',
					' To change the group, open the console of a member.'),
				connectionsCard(node),
			];
		}
		const current = membersOf(node);
		const busy = change.data && !['none', 'complete'].includes(change.data.state) && 'Another change of the members is in progress.';
		const refusal = busy || (node.status === 'retired' && 'This replica has left the group. Use the console of a current member.');
		return [
			pageHeader('Members', description,
				actionButton('Transfer leadership', () => transferLeadership(node), { style: '', iconName: 'swap', refusal: current.length === 1 && 'A group of one has no backup.' }),
				actionButton('Add members', () => changeMembers(node), { style: 'primary', iconName: 'plus', refusal })),
			readOnlyNote(),
			node.condition?.code === 'diverged' && banner('danger', el('strong', 'This replica has diverged. '), node.condition.message,
				el('.row', actionButton('Repair', () => repair(node)))),
			node.controllers?.map(controllerBanner),
			figures(node, tolerance(current)),
			change.data && change.data.state !== 'none' && progressCard(change.data),
			card({ key: 'members' }, memberTable(node, current, refusal)),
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

function figures(node, { size, available, needed, spare, tone }) {
	return stats(
		{ label: 'Available', value: `${available} of ${size}` },
		{ label: 'Quorum', value: needed },
		{ label: 'Can lose', value: (spare < 0) ? 'No quorum' : spare || 'None', tone },
		{ label: 'Epoch', value: formatNumber(node.epoch) });
}

function memberTable(node, current, refusal) {
	const tooFew = current.length <= MIN_MEMBERS && `A group cannot shrink to fewer than ${MIN_MEMBERS} members. Replace the member instead.`;
	return table({
		caption: 'Members', rows: current, key: (member) => member.memberId,
		columns: [
			{ label: 'Member', cell: memberName },
			{ label: 'State', cell: stateBadge },
			{ label: 'Release', cell: (member) => member.build?.release ?? el('span.muted', 'Unknown') },
			{ label: 'Actions', class: 'actions', cell: (member) => [
				actionButton('Replace', () => changeMembers(node, { leaving: member, replace: true }), { name: `Replace member ${member.memberId}`, refusal }),
				actionButton('Remove', () => changeMembers(node, { leaving: member }), { style: 'small danger', name: `Remove member ${member.memberId}`, refusal: refusal || tooFew }),
			] },
		],
	});
}

function standbysCard(node, change) {
	const standbys = standbysOf(node);
	const lag = (standby) => change?.members.find((it) => it.memberId === standby.memberId)?.lag;
	return card({ title: 'Standbys', description: 'A standby copies the state but does not vote. Every new member starts as one.' },
		standbys.length > 0 && table({
			caption: 'Standbys', rows: standbys, key: (standby) => standby.memberId,
			columns: [
				{ label: 'Standby', cell: memberName },
				{ label: 'State', cell: stateBadge },
				{ label: 'Lag', class: 'num', cell: (standby) => (lag(standby) === undefined) ? 'Unknown' : formatCount(lag(standby), 'op') },
			],
		}),
		el('.card-body.stack.tight', joinInstructions(node)));
}

function progressCard({ epoch, state, members: progress, waitingFor }) {
	const reached = Object.keys(PHASES).indexOf(state);
	const replaced = progress.filter((member) => member.state === 'replaced').map((member) => member.address);
	if (state === 'complete') {
		return banner('ok', el('strong', `The change to epoch ${epoch} is complete. `),
			replaced.length > 0 && `You can stop ${replaced.join(' and ')} once retired. `,
			'Update ', el('code', 'vr.members'), ' on all members and clients. Where it still has the old list, set ', el('code', 'vr.bootstrap=never'), '.');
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

function transferLeadership(node) {
	confirmAndPerform({
		title: 'Transfer leadership?', confirm: 'Transfer', action: () => write('POST', 'hand-over'),
		body: `${node.primary ? `Member ${node.primary.memberId}` : 'The primary'} gives its role to a backup that is up to date. Writes pause for a moment, and none is lost.`,
	});
}

function repair(node) {
	confirmAndPerform({
		title: `Repair member ${node.memberId}?`, confirm: 'Discard and recover', danger: true, typeToConfirm: node.group, action: () => write('POST', 'repair'),
		body: 'The replica discards its state, also on disk, and recovers from the others. This needs a quorum of the other members.',
	});
}
