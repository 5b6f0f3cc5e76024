// The controls that exist only where one JVM runs all replicas: a write load, a crash and a restart.

import { read, write } from '../endpoint.js';
import { healthOf, membersOf } from '../group.js';
import { actionButton, confirmAndPerform, perform, readOnlyNote } from '../parts.js';
import { card, el, icon } from '../ui.js';

const TRANSFER_TIMEOUT_MILLIS = 10_000;

let crashing = false;

export function demoCard(node, demo) {
	const down = demo.replicas.find((replica) => replica.state !== 'running');
	const primary = membersOf(node).find((member) => member.state === 'primary');
	const { running, remainingSeconds } = demo.load;
	const next = down ? 3 : running ? 2 : 1;
	const button = (number, label, onclick, iconName, refusal) =>
		actionButton(label, onclick, { style: (number === next && !refusal) ? 'small primary' : 'small', iconName, refusal });
	const step = (number, done, control, text) => el('li', el('span.marker', { class: done ? 'ok' : 'neutral' }, done ? icon('check') : number),
		el('div', control, el('p.muted.small', text)));
	return card({ key: 'demo' }, el('.demo',
		el('div', el('h2', 'Try a failover'), el('p.muted.small', 'All replicas run in this JVM, so you can crash one.')),
		el('ol',
			step(1, running,
				running ? button(1, 'Stop writing', () => act('DELETE', 'demo/load'), 'stop') : button(1, 'Start writing', () => act('POST', 'demo/load'), 'play'),
				running ? `Stops by itself in ${remainingSeconds} s.` : 'A small load, on a map of its own.'),
			step(2, down,
				button(2, 'Crash the primary', () => perform(crashPrimary, null), 'bolt', crashRefusal(primary, demo)),
				(primary?.self && !down) ? 'It serves this page, so it passes the role on first.' : 'The others choose a new one.'),
			step(3, false,
				button(3, down ? `Restart member ${down.memberId}` : 'Restart it', () => act('POST', `demo/restart/${down.memberId}`), 'refresh',
					!down ? 'All replicas are running.' : down.state === 'starting' && `Member ${down.memberId} is starting.`),
				(down?.state === 'starting') ? 'Starting…' : 'It catches up, as a backup.')),
		readOnlyNote()));
}

/** The button that crashes or restarts one replica, or nothing if it is not in this JVM. */
export function crashButton({ memberId, self }, demo) {
	const replica = demo.replicas.find((it) => it.memberId === memberId);
	if (replica?.state !== 'running') {
		return replica && actionButton((replica.state === 'starting') ? 'Starting…' : 'Restart', () => act('POST', `demo/restart/${memberId}`),
			{ name: (replica.state === 'starting') ? null : `Restart member ${memberId}`, refusal: replica.state === 'starting' && `Member ${memberId} is starting.` });
	}
	const crashSelf = () => confirmAndPerform({
		title: `Crash member ${memberId}?`, confirm: 'Crash', danger: true, success: null, action: () => write('POST', `demo/crash/${memberId}`),
		body: 'This member serves the page. The page will lose its connection and link to the other members, where you can restart this one.',
	});
	return actionButton('Crash', self ? crashSelf : () => act('POST', `demo/crash/${memberId}`), { name: `Crash member ${memberId}`, refusal: replica.crashRefusal });
}

/** The page shows the effect, so there is no message unless the request fails. */
function act(method, path) {
	return perform(() => write(method, path), null);
}

function crashRefusal(primary, demo) {
	if (crashing) {
		return 'The primary is being crashed.';
	}
	if (demo.replicas.some((replica) => replica.state !== 'running')) {
		return 'Restart the crashed replica first.';
	}
	const replica = demo.replicas.find((it) => it.memberId === primary?.memberId);
	return replica ? replica.crashRefusal : 'No replica in this JVM is the primary at the moment.';
}

/** Keeps the page alive: if its own replica is the primary, the crash hits the one that takes over from it. */
async function crashPrimary() {
	crashing = true;
	try {
		let node = await read('');
		if (node.role === 'primary') {
			await write('POST', 'leadership-transfer');
		}
		if (node.role !== 'backup') {
			node = await otherPrimary();
		}
		await write('POST', `demo/crash/${node.primary.memberId}`);
	}
	finally {
		crashing = false;
	}
}

async function otherPrimary() {
	for (const deadline = Date.now() + TRANSFER_TIMEOUT_MILLIS; Date.now() < deadline;) {
		await new Promise((resolve) => setTimeout(resolve, 200));
		const node = await read('');
		if (node.role === 'backup' && healthOf(node).tone === 'ok') {
			return node;
		}
	}
	throw new Error('No other member has become the primary, so nothing was crashed.');
}
