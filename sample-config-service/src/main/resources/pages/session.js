// Who the user is and what they may do. This only decides what is offered; the server checks every request.

import { send, updateConnection } from './connection.js';

/** The latest response of /api/v1/session. */
export let session;

export async function loadSession() {
	const latest = await send('api/v1/session');
	if (session && latest.user !== session.user) {
		// Someone else has signed in, and must not continue this user's work
		location.reload();
		throw new Error('Another user has signed in.');
	}
	session = latest;
	updateConnection({ signedOut: false });
}

/** Whether the user has a role ('reader', 'editor' or 'operator') for the application. */
export function can(role, application) {
	return canForAll(role) || session.roles[role].applications.includes(application);
}

export function canForAll(role) {
	return session.roles[role].all;
}

export function canForAny(role) {
	return canForAll(role) || session.roles[role].applications.length > 0;
}

export function csrfHeader() {
	return session.csrf && { [session.csrf.header]: session.csrf.token };
}
