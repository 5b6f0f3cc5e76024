// What the response of /actuator/vr, here called "node", means for the group. An application's own pages may use
// healthOf(), together with ui.js.

import { formatCount } from './ui.js';

/** A member that is recovering, retired or stopped does not count towards a quorum, even if it answers. */
const VOTING = ['normal', 'view-change', 'transitioning'];

const STATES = {
	primary: { label: 'Primary', tone: 'info' },
	backup: { label: 'Backup', tone: 'ok' },
	witness: { label: 'Witness', tone: 'ok' },
	standby: { label: 'Standby' },
	'view-change': { label: 'View change', tone: 'warn' },
	disk: { label: 'Disk problem', tone: 'danger' },
	'state-transfer': { label: 'Catching up', tone: 'warn' },
	checkpoint: { label: 'Log full', tone: 'warn' },
	sweep: { label: 'Freeing memory', tone: 'warn' },
	stuck: { label: 'Stuck', tone: 'danger' },
	'no-primary': { label: 'Cut off', tone: 'warn' },
	recovering: { label: 'Recovering', tone: 'warn' },
	transitioning: { label: 'Transitioning', tone: 'warn' },
	retired: { label: 'Retired' },
	stopped: { label: 'Stopped', tone: 'danger' },
	unreachable: { label: 'Unreachable', tone: 'danger' },
};

export function isClient(node) {
	return node.status === undefined;
}

/** What the instance that answers keeps as a witness: "state" or "log". It is undefined for any other instance. */
export function witnessKeeps(node) {
	return node.witness?.keep;
}

/** What the pages call the instance that answers. */
export function nameOf(node) {
	const title = standbysOf(node).some((standby) => standby.self) ? 'Standby' : 'Member';
	const name = isClient(node) ? 'Client' : (node.memberId === undefined) ? 'Joining replica' : `${title} ${node.memberId}`;
	return witnessKeeps(node) ? `${name} (witness)` : name;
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
	const { status = 'normal', obstacle: reported, build, clock } = self ? node : peer;
	// A sole survivor has no primary either, but its vote is not what the group lacks
	const alone = self && !node.peers?.some((it) => it.reachable && it.connected);
	const obstacle = (self && node.condition?.code === 'stuck-loop') ? 'stuck' : (alone && reported === 'no-primary') ? undefined : reported;
	const reachable = self || Boolean(peer.reachable && peer.connected);
	const role = member.witness ? 'witness' : (member.memberId === node.primary?.memberId) ? 'primary' : 'backup';
	const state = !reachable ? 'unreachable' : standby ? 'standby' : (status === 'normal') ? role : status;
	return {
		...peer, ...member, self, standby, build, clock, reachable, state,
		// A member that answers but does not acknowledge entries has an obstacle
		available: reachable && (standby || (VOTING.includes(status) && !obstacle)),
		...STATES[(state === role && obstacle) || state] ?? { label: state },
	};
}

/**
 * What a group of the given members can survive, with the given replicationQuorumMax or else with majorities:
 *   replication, viewChange, majority: the sizes of the quorums
 *   spare: how many more members may fail, the primary among them; negative if no view can start
 *   spareBackups: how many more may fail while the primary lives
 *   serving: whether enough members are available for writes
 */
export function tolerance(members, { replicationQuorumMax, underReplicated } = {}) {
	const size = members.length;
	const available = members.filter((member) => member.available).length;
	const majority = Math.floor(size / 2) + 1;
	const replication = replicationQuorumMax ? Math.min(replicationQuorumMax, Math.ceil(size / 2)) : majority;
	const viewChange = replicationQuorumMax ? size - replication + 1 : majority;
	// Some commands may then exist only at the primary
	const spare = Math.min(available - viewChange, underReplicated ? 0 : size);
	const needed = members.some((member) => member.state === 'primary') ? replication : viewChange;
	const serving = available >= needed;
	const tone = !serving ? 'danger' : (spare <= 0 || available < size) ? 'warn' : 'ok';
	return { size, available, replication, viewChange, majority, needed, spare, spareBackups: available - replication, serving, tone };
}

/** What the group can survive now. */
export function toleranceOf(node) {
	return tolerance(membersOf(node), { replicationQuorumMax: node.quorum?.replicationQuorumMax, underReplicated: node.witness?.underReplicated });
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
	if (node.condition?.code === 'stuck-loop') {
		return health('danger', 'Stuck: this replica does not serve', 'Its view of the group is outdated. The console of another member shows the current state.');
	}
	if (node.status === 'retired') {
		return health('warn', 'Retired: this replica has left the group', 'The console of a current member shows the state of the group.');
	}
	const members = membersOf(node);
	if (!node.autopilot && !members.some((member) => member.self)) {
		return health('info', 'Joining: this replica is not a member yet', 'It becomes a standby, copies the state, and waits until the group or an operator gives it a vote.');
	}
	const { size, available, replication, viewChange, needed, spare, spareBackups, serving, tone } = toleranceOf(node);
	if (!serving) {
		return health(tone, 'No quorum: writes stopped',
			`As this replica sees it, ${available} of ${size} members can vote, and the group needs ${needed}. Writes resume by themselves when enough are back with their state.`);
	}
	if (node.condition?.code === 'missing-entries') {
		return health('danger', 'Commands are missing: writes stopped',
			'The witness has dropped commands that no available member has. Writes resume when a member that has them is back with its data.');
	}
	if (node.status === 'view-change' || (node.status === 'normal' && !members.some((member) => member.state === 'primary'))) {
		return health('warn', 'Failing over: choosing a new primary', 'Writes wait until the new view has started.');
	}
	if (node.witness?.underReplicated) {
		return health('danger', 'Under-replicated: commands have too few copies',
			'The witness\'s log has overflowed, so one more failure can lose acknowledged commands. Bring all full members up to date, or replace those that are gone.');
	}
	if (spare <= 0 && spareBackups > 0) {
		return health(tone, `At risk: ${available} of ${size}, cannot lose the primary`,
			`The group accepts writes and can lose ${formatCount(spareBackups, 'backup')}. If the primary fails, choosing a new one needs ${viewChange} other members.`);
	}
	const count = `${available} of ${size}, can lose ${(spare > 0) ? spare : 'none'}`;
	if (size === 1) {
		return health(tone, `At risk: ${count}`, 'A group of one tolerates no failure. Add two members to make it survive one.');
	}
	if (spare <= 0) {
		return health(tone, `At risk: ${count}`, 'The group accepts writes, but one more failure would stop them.');
	}
	if (node.autopilot?.domainOfMajority) {
		return health('warn', `At risk: most voters are in “${node.autopilot.domainOfMajority}”`,
			'Losing that failure domain would stop the group, and can lose acknowledged writes. Run instances in at least three failure domains.');
	}
	if (node.writeLimit) {
		return health('warn', `Writes are held back: ${count}`, `${node.writeLimit.message}.`);
	}
	return health(tone, `${(available < size) ? 'Degraded' : 'Healthy'}: ${count}`,
		`A write is acknowledged once ${formatCount(replication, 'member')} have it ${(node.storage === 'durable') ? 'on disk' : 'in memory'}.${
			(spareBackups > spare) ? ` While the primary lives, the group can lose ${spareBackups} backups.` : ''}`);
}
