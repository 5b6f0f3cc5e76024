// The dialog of the members page that adds, replaces or removes members.

import { write } from '../endpoint.js';
import { membersOf, standbysOf, tolerance } from '../group.js';
import { perform, stateBadge } from '../parts.js';
import { onStatus, status } from '../status.js';
import { banner, codeBlock, dialog, el, icon, patch } from '../ui.js';

export const MIN_MEMBERS = 3;

/** A refusal comes at once. A change that takes longer continues behind the dialog, where the page shows its progress. */
const REFUSAL_MILLIS = 1500;

/**
 * Opens the dialog. The request carries the epoch of "node", so the group refuses it if someone else has changed the
 * members since. The rest is live: a standby that starts while the dialog is open appears in it.
 */
export async function changeMembers(node, { leaving, replace } = {}) {
	const adding = replace || !leaving;
	const verb = replace ? 'Replace' : leaving ? 'Remove' : 'Add';
	const content = el('.stack');
	const chosen = new Set();
	const latest = () => (status.data?.epoch === node.epoch) ? status.data : node;
	const result = () => [
		...membersOf(latest()).filter((member) => member.memberId !== leaving?.memberId),
		...standbysOf(latest()).filter((standby) => chosen.has(standby.memberId)),
	];
	const choose = ({ currentTarget }, standby) => {
		chosen[currentTarget.checked ? 'add' : 'delete'](standby.memberId);
		draw();
	};
	const draw = () => patch(content,
		leaving && el('p', `Member ${leaving.memberId} at ${leaving.address} leaves the group. It can return only as a new member.`),
		adding && standbyChoice(latest(), chosen, choose),
		comparison(tolerance(membersOf(latest())), (!adding || chosen.size > 0) && tolerance(result())));
	const action = async () => {
		if (adding && chosen.size === 0) {
			throw new Error('Choose a standby first.');
		}
		const request = write('POST', 'reconfiguration', { json: { expectedEpoch: node.epoch, members: result().map((member) => member.address) } });
		await Promise.race([request, new Promise((resolve) => setTimeout(resolve, REFUSAL_MILLIS))]);
		perform(() => request, 'The change is committed.');
	};
	const open = new AbortController();
	onStatus(draw, open.signal);
	draw();
	await dialog({
		title: leaving ? `${verb} member ${leaving.memberId}` : 'Add members', body: content,
		confirm: verb, danger: Boolean(leaving), typeToConfirm: node.group, action,
	});
	open.abort();
}

/** How to start a process that becomes a standby. */
export function joinInstructions(node) {
	const members = membersOf(node).map((member) => member.address);
	const localPorts = [...members, ...standbysOf(node).map((standby) => standby.address)]
		.map((address) => Number(address.match(/^(?:localhost|127\.0\.0\.1):(\d+)$/)?.[1]));
	const [host, port] = localPorts.every(Boolean) ? ['localhost', Math.max(...localPorts) + 1] : ['HOST', 'PORT'];
	// The command is meant to be pasted into a shell, and the addresses come from the network
	const join = members.join(',');
	const quoted = /^[\w.,:/-]+$/.test(join) ? join : `'${join.replaceAll('\'', '\'\\\'\'')}'`;
	return [
		el('p', 'To get a standby, start your application with ', el('code', 'vr.join'), ' instead of ', el('code', 'vr.members'),
			`. It needs the same group name and secret${(node.storage === 'durable') ? ', and an empty storage directory' : ''}.`,
			host === 'localhost' && [' If you set ', el('code', 'management.server.port'), ', it needs a free one too.']),
		codeBlock(`java -jar app.jar --server.port=${port} \\\n  --vr.address=${host}:${port} \\\n  --vr.join=${quoted}`),
	];
}

function standbyChoice(node, chosen, choose) {
	const standbys = standbysOf(node);
	if (standbys.length === 0) {
		return el('.stack.tight', { key: 'none' }, joinInstructions(node), el('p.muted', 'Waiting for a standby. It appears here when it has joined.'));
	}
	return el('.stack.tight', { key: 'standbys' },
		el('fieldset.choices', el('legend', 'Standbys that become members'), standbys.map((standby) => el('.spread', { key: standby.memberId },
			el('label.check', el('input', { type: 'checkbox', checked: chosen.has(standby.memberId), onchange: (event) => choose(event, standby) }), standby.address),
			stateBadge(standby)))),
		el('details', el('summary.small', 'Start another standby'), el('.stack.tight', joinInstructions(node))));
}

function comparison(before, after) {
	const side = (label, it) => el('div', { class: it ? it.tone : 'neutral' }, el('p.muted.small', label),
		el('strong', !it ? 'Choose a standby' : (it.spare < 0) ? 'No quorum' : `Can lose ${it.spare || 'none'}`),
		it && el('p.muted.small', `${it.available} of ${it.size} available, quorum ${it.needed}`));
	return el('.stack.tight', { key: 'comparison' },
		el('.comparison', { role: 'status' }, side('Before', before), icon('forward'), side('After', after)),
		after && advice(before, after));
}

function advice(before, after) {
	if (before.spare < 0) {
		return banner('danger', 'Without a quorum, the group cannot change its members. Bring members back, or restore a backup.');
	}
	if (after.size < MIN_MEMBERS) {
		return banner('warn', `The new group needs at least ${MIN_MEMBERS} members. Choose ${MIN_MEMBERS - after.size} more.`);
	}
	if (after.spare < before.spare) {
		return banner('warn', 'The group will survive fewer failures than it does now.');
	}
	return after.size % 2 === 0 && banner('info', `${after.size} members survive no more failures than ${after.size - 1}.`);
}
