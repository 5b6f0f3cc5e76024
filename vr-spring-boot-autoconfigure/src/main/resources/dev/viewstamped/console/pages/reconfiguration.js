// The dialog of the members page that adds, replaces or removes members, and changes the quorums.

import { write } from '../endpoint.js';
import { membersOf, standbysOf, tolerance, toleranceOf } from '../group.js';
import { perform, stateBadge } from '../parts.js';
import { onStatus, status } from '../status.js';
import { badge, banner, codeBlock, dialog, el, field, formatCount, icon, patch } from '../ui.js';

export const MIN_MEMBERS = 3;

const MIN_REPLICATION_QUORUM = 2;

/** A refusal comes at once. A change that takes longer continues behind the dialog, where the page shows its progress. */
const REFUSAL_MILLIS = 1500;

/**
 * Opens the dialog. The request carries the epoch of "node", so the group refuses it if someone else has changed the
 * members since. The rest is live: a standby that starts while the dialog is open appears in it.
 */
export async function changeMembers(node, { leaving, replace, onlyQuorums } = {}) {
	const adding = replace || !(leaving || onlyQuorums);
	const verb = onlyQuorums ? 'Change' : replace ? 'Replace' : leaving ? 'Remove' : 'Add';
	const content = el('.stack');
	const chosen = new Set();
	const currentMax = node.quorum.replicationQuorumMax ?? null;
	let max = currentMax;
	const latest = () => (status.data?.epoch === node.epoch) ? status.data : node;
	const result = () => [
		...membersOf(latest()).filter((member) => member.memberId !== leaving?.memberId),
		...standbysOf(latest()).filter((standby) => chosen.has(standby.memberId)),
	];
	const choose = ({ currentTarget }, standby) => {
		chosen[currentTarget.checked ? 'add' : 'delete'](standby.memberId);
		draw();
	};
	const chooseMax = ({ currentTarget }) => {
		max = Number(currentTarget.value) || null;
		draw();
	};
	const draw = () => patch(content,
		leaving && el('p', `Member ${leaving.memberId} at ${leaving.address} leaves the group. It can return only as a new member.`),
		adding && standbyChoice(latest(), chosen, choose, leaving?.witness),
		(max || !whyQuorumsAreFixed(node, result().length)) && quorumChoice(result().length, max, currentMax, chooseMax),
		(!adding || chosen.size > 0) ? comparison(toleranceOf(latest()), result(), max) : comparison(toleranceOf(latest())));
	const action = async () => {
		if (adding && chosen.size === 0) {
			throw new Error('Choose a standby first.');
		}
		if (onlyQuorums && max === currentMax) {
			throw new Error('Choose another replication quorum first.');
		}
		// What is undefined is not sent, and stays as it is
		const request = write('POST', 'reconfiguration', { json: {
			expectedEpoch: node.epoch,
			members: onlyQuorums ? undefined : result().map((member) => member.address),
			replicationQuorumMax: (max === currentMax) ? undefined : max,
		} });
		await Promise.race([request, new Promise((resolve) => setTimeout(resolve, REFUSAL_MILLIS))]);
		perform(() => request, 'The change is committed.');
	};
	const open = new AbortController();
	onStatus(draw, open.signal);
	draw();
	await dialog({
		title: onlyQuorums ? 'Change quorums' : leaving ? `${verb} member ${leaving.memberId}` : 'Add members', body: content,
		confirm: verb, danger: Boolean(leaving), typeToConfirm: node.group, action,
	});
	open.abort();
}

/** Why a group of the given size has no choice of quorums, if that is so. */
export function whyQuorumsAreFixed(node, size) {
	return size < 2 * MIN_REPLICATION_QUORUM && !node.quorum.replicationQuorumMax && 'Smaller quorums need four or more members.';
}

/** How to start a process that becomes a standby: a full member, or the same kind as the given witness. */
export function joinInstructions(node, witness) {
	const members = membersOf(node).map((member) => member.address);
	const localPorts = [...members, ...standbysOf(node).map((standby) => standby.address)]
		.map((address) => Number(address.match(/^(?:localhost|127\.0\.0\.1):(\d+)$/)?.[1]));
	const [host, port] = localPorts.every(Boolean) ? ['localhost', Math.max(...localPorts) + 1] : ['HOST', 'PORT'];
	// The command is meant to be pasted into a shell, and the addresses come from the network
	const join = members.join(',');
	const quoted = /^[\w.,:/-]+$/.test(join) ? join : `'${join.replaceAll('\'', '\'\\\'\'')}'`;
	const mode = witness ? ` \\\n  --vr.mode=witness --vr.witness.keep=${(witness.keep === 'log') ? 'log' : 'state'}` : '';
	return [
		el('p', 'To get a standby, start your application with ', el('code', 'vr.join'), ' instead of ', el('code', 'vr.members'),
			`. It needs the same group name and secret, and ${(node.storage === 'durable') ? 'an empty storage directory' : 'vr.storage.mode=memory'}.`,
			host === 'localhost' && [' If you set ', el('code', 'management.server.port'), ', it needs a free one too.']),
		codeBlock(`java -jar app.jar --server.port=${port} \\\n  --vr.address=${host}:${port} \\\n  --vr.join=${quoted}${mode}`),
	];
}

function standbyChoice(node, chosen, choose, witness) {
	const standbys = standbysOf(node);
	if (standbys.length === 0) {
		return el('.stack.tight', { key: 'none' }, joinInstructions(node, witness), el('p.muted', 'Waiting for a standby. It appears here when it has joined.'));
	}
	return el('.stack.tight', { key: 'standbys' },
		el('fieldset.choices', el('legend', 'Standbys that become members'), standbys.map((standby) => el('.spread', { key: standby.memberId },
			el('label.check', el('input', { type: 'checkbox', checked: chosen.has(standby.memberId), onchange: (event) => choose(event, standby) }), standby.address),
			standby.witness && badge('Witness'), stateBadge(standby)))),
		el('details', el('summary.small', 'Start another standby'), el('.stack.tight', joinInstructions(node, witness))));
}

/** Offers the limits that are below a majority of the new group, and those that are in use or chosen. */
function quorumChoice(size, max, currentMax, onchange) {
	const smaller = Array.from({ length: Math.floor(size / 2) - MIN_REPLICATION_QUORUM + 1 }, (it, index) => MIN_REPLICATION_QUORUM + index);
	const limits = [...new Set([...smaller, max, currentMax])].filter(Boolean).sort((a, b) => b - a);
	const option = (limit, label) => el('option', { key: String(limit), value: limit ?? '', selected: limit === max }, label);
	return el('div', { key: 'quorum' }, field('Replication quorum',
		el('select', { id: 'replication-quorum', onchange }, option(null, 'A majority'), limits.map((limit) => option(limit, `At most ${limit} members`))),
		['How many members must have a command before it is acknowledged (', el('code', 'replicationQuorumMax'), ').']));
}

function comparison(before, members, replicationQuorumMax) {
	const after = members && tolerance(members, { replicationQuorumMax });
	const side = (label, it) => el('div', { class: it ? it.tone : 'neutral' }, el('p.muted.small', label),
		el('strong', !it ? 'Choose a standby' : !it.serving ? 'No quorum' : `Can lose ${(it.spare > 0) ? it.spare : 'none'}`),
		it?.serving && it.spareBackups > Math.max(0, it.spare) && el('p.small', `or ${formatCount(it.spareBackups, 'backup')} while the primary lives`),
		it && el('p.muted.small', `${it.available} of ${it.size} available, quorum ${it.replication}`,
			it.replication < it.viewChange && ` for a write and ${it.viewChange} for a new primary`));
	return el('.stack.tight', { key: 'comparison', role: 'status' },
		el('.comparison', side('Before', before), icon('forward'), side('After', after)),
		after && [price(after), advice(before, after, members)]);
}

function price({ size, replication, viewChange, majority }) {
	return replication < majority && banner('warn', el('strong', 'The price of a smaller quorum. '),
		`A command is acknowledged with ${replication} copies instead of ${majority}, perhaps all in one zone. `,
		viewChange > majority && `Choosing a new primary needs ${viewChange} members instead of ${majority}. `,
		`A member that has lost its state still needs ${Math.ceil(size / 2)} others to recover.`);
}

function advice(before, after, members) {
	if (!before.serving) {
		return banner('danger', 'Without a quorum, the group cannot change its members. Bring members back, or restore a backup file.');
	}
	if (after.size < MIN_MEMBERS) {
		return banner('warn', `The new group needs at least ${MIN_MEMBERS} members. Choose ${MIN_MEMBERS - after.size} more.`);
	}
	if (members.filter((member) => member.witness).length > 1) {
		return banner('danger', 'A group can have only one witness. Leave the others out.');
	}
	if (after.spare < 0) {
		return banner('danger', `The new group needs ${after.viewChange} available members to start, and has ${after.available}.`);
	}
	if (after.spare < before.spare) {
		return banner('warn', 'The group will survive fewer failures than it does now.');
	}
	return after.size % 2 === 0 && after.replication === after.majority && banner('info', `${after.size} members survive no more failures than ${after.size - 1}.`);
}
