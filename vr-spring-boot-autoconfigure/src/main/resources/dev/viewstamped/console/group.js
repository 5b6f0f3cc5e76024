// What the response of /actuator/vr, here called "node", means for the group. An application's own pages may use
// healthOf(), together with ui.js.

import { formatCount } from './ui.js';

/** A member that is recovering, retired or stopped does not count towards a quorum, even if it answers. */
const VOTING = ['normal', 'view-change', 'transitioning'];

const STATES = {
	primary: { label: 'Primary', tone: 'info' },
	backup: { label: 'Backup', tone: 'ok' },
	member: { label: 'Member', tone: 'ok' },
	standby: { label: 'Standby' },
	'view-change': { label: 'View change', tone: 'warn' },
	recovering: { label: 'Recovering', tone: 'warn' },
	transitioning: { label: 'Transitioning', tone: 'warn' },
	retired: { label: 'Retired' },
	stopped: { label: 'Stopped', tone: 'danger' },
	unreachable: { label: 'Unreachable', tone: 'danger' },
};

export function isClient(node) {
	return node.status === undefined;
}

/** What the pages call the instance that answers. */
export function nameOf(node) {
	return isClient(node) ? 'Client' : (node.memberId === undefined) ? 'Joining replica' : `Member ${node.memberId}`;
}

/** The members, each with what this replica knows of it. */
export function membersOf(node) {
	return (node.configuration ?? []).map((member) => describe(node, member, false));
}

export function standbysOf(node) {
	return (node.standbys ?? []).map((member) => describe(node, member, true));
}

function describe(node, member, standby) {
	const self = member.memberId === node.memberId;
	const peer = node.peers?.find((it) => it.memberId === member.memberId) ?? {};
	const { status = 'normal', build } = self ? node : peer;
	const reachable = self || Boolean(peer.reachable && peer.connected);
	// A retired replica does not learn which member is the primary
	const role = (node.status === 'retired') ? 'member' : (member.memberId === node.primary?.memberId) ? 'primary' : 'backup';
	const state = !reachable ? 'unreachable' : standby ? 'standby' : (status === 'normal') ? role : status;
	return {
		...peer, ...member, self, standby, build, reachable, state,
		available: reachable && (standby || VOTING.includes(status)),
		...STATES[state] ?? { label: state },
	};
}

/** What a group of the given members can survive. "spare" is negative without a quorum. */
export function tolerance(members) {
	const size = members.length;
	const available = members.filter((member) => member.available).length;
	const needed = Math.floor(size / 2) + 1;
	const spare = available - needed;
	const tone = (spare < 0) ? 'danger' : (spare === 0 || available < size) ? 'warn' : 'ok';
	return { size, available, needed, spare, tone };
}

/** The state of the group as { tone, sentence, explanation }. */
export function healthOf(node) {
	const health = (tone, sentence, explanation) => ({ tone, sentence, explanation });
	if (isClient(node)) {
		const explanation = 'This application has no replica (vr.mode=client). Open the console of a member to see the whole group.';
		return node.primary ? health('ok', `Client: member ${node.primary.memberId} is the primary`, explanation)
			: health('danger', 'Client: no primary is known', explanation);
	}
	if (node.status === 'stopped') {
		return health('danger', 'Stopped: this replica does not serve', 'The console of another member shows the state of the group.');
	}
	if (node.status === 'retired') {
		return health('warn', 'Retired: this replica has left the group', 'The console of a current member shows the state of the group.');
	}
	const members = membersOf(node);
	if (!members.some((member) => member.self)) {
		return health('info', 'Joining: this replica is not a member yet', 'It becomes a standby, copies the state, and waits until an operator adds it.');
	}
	const { size, available, needed, spare, tone } = tolerance(members);
	if (spare < 0) {
		return health(tone, 'No quorum: writes stopped',
			`As this replica sees it, ${available} of ${size} members can vote, and the group needs ${needed}. Writes resume by themselves when enough are back.`);
	}
	if (node.status === 'view-change' || (node.status === 'normal' && !members.some((member) => member.state === 'primary'))) {
		return health('warn', 'Failing over: choosing a new primary', 'Writes wait until the new view has started.');
	}
	const count = `${available} of ${size}, can lose ${spare || 'none'}`;
	if (size === 1) {
		return health(tone, `At risk: ${count}`, 'A group of one tolerates no failure. Add two members to make it survive one.');
	}
	if (spare === 0) {
		return health(tone, `At risk: ${count}`, 'The group accepts writes, but one more failure would stop them.');
	}
	return health(tone, `${(available < size) ? 'Degraded' : 'Healthy'}: ${count}`,
		`A write is acknowledged once ${formatCount(needed, 'member')} have it ${(node.storage === 'durable') ? 'on disk' : 'in memory'}.`);
}
