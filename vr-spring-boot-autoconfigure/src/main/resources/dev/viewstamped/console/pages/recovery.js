// Forced recovery: continuing with this replica's state when the majority is lost.

import { write } from '../endpoint.js';
import { membersOf, standbysOf, toleranceOf, witnessKeeps } from '../group.js';
import { actionButton, confirmAndPerform } from '../parts.js';
import { banner, el } from '../ui.js';

/** Whether this replica has, or may have on a damaged disk, a state that its group cannot serve. */
export function offersRecovery(node) {
	const lost = (node.status === 'recovering') ? node.condition?.code === 'state-lost' && node.storage === 'durable'
		: ['normal', 'view-change', 'transitioning'].includes(node.status) && !toleranceOf(node).serving;
	return lost && witnessKeeps(node) !== 'log';
}

export function recoveryBanners(node) {
	const { absent = [], latest } = node.recovery ?? {};
	return [
		offersRecovery(node) && banner('danger', el('strong', 'The group has no quorum. '),
			'If you can, bring the missing members back with their state, which loses nothing. Otherwise, this replica can continue as a new group.',
			latest?.reason && el('p', 'It does not do so by itself yet. ', latest.message),
			el('.row', actionButton('Force a recovery', () => recover(node), { style: 'small danger' }))),
		absent.length > 0 && banner('warn', el('strong', 'The group was recovered, and waits for its other members. '),
			`Start ${absent.map((member) => member.address).join(' and ')} without state. They become members again by themselves.`,
			latest?.groupId && el('p', latest.message)),
	];
}

function recover(node) {
	// A group that manages its own members may have promoted a standby
	const silent = [...membersOf(node), ...node.autopilot ? standbysOf(node) : []].filter((member) => !member.reachable);
	confirmAndPerform({
		title: `Continue with member ${node.memberId} alone?`, confirm: 'Force the recovery', danger: true, typeToConfirm: node.group,
		action: (form) => write('POST', 'recovery', { json: { gone: form.getAll('gone').map(Number) } }),
		body: [
			el('p', 'A new group starts with the state and the whole log of this replica. Commands that only the missing members had are lost, ',
				'and those members stop if they come back with their state. If they still serve out of reach, there will be two groups.'),
			silent.map((member) => el('label.check', el('input', { type: 'checkbox', name: 'gone', value: member.memberId, required: true }),
				`${member.standby ? 'Standby' : 'Member'} ${member.memberId} at ${member.address} is gone for good`)),
		],
	});
}
