// What the answers of the replica say about the connection to it.

import { redraw } from './events.js';
import { exchange, RequestError } from './ui.js';

const TIMEOUT_MILLIS = 20_000;

/**
 * member: the ID of the replica that answers. answeredAt: when it last did. unreachable, signedOut: why it does not.
 * stale: the data is the replica's own copy, because the group did not confirm it. live: the watch stream is open.
 */
export const connection = {};

export function updateConnection(state) {
	const changed = Object.entries(state).some(([name, value]) => connection[name] !== value);
	Object.assign(connection, state);
	if (changed) {
		redraw();
	}
}

/** Like request() of ui.js, and keeps track of the connection. */
export async function send(url, options) {
	try {
		const response = await exchange(url, { timeoutMillis: TIMEOUT_MILLIS, redirect: 'manual', ...options });
		noteAnswer(response);
		return response.body;
	}
	catch (error) {
		if (error instanceof RequestError) {
			noteAnswer(error);
		}
		throw error;
	}
}

function noteAnswer({ status, headers }) {
	const member = headers.get('VR-Member');
	// A proxy answers for a dead replica, but without that header
	const unreachable = status === 0 || (status >= 502 && member === null);
	if (!unreachable) {
		connection.answeredAt = Date.now();
	}
	updateConnection({ unreachable, member: member ?? connection.member, signedOut: status === 401 || connection.signedOut });
}
