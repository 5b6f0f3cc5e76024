// Reading and writing through the REST API.

import { send, updateConnection } from './connection.js';
import { reload } from './events.js';
import { csrfHeader, loadSession } from './session.js';

const NAMES = ['application', 'profile', 'key'];

/**
 * The URL of a resource: url('configs', { application, profile, key }, '/history', { size: 20 }). A browser removes
 * "." and ".." from a path, so the API takes these names as parameters.
 */
export function url(resource, names = {}, suffix = '', query = {}) {
	const parameters = new URLSearchParams(Object.entries(query).filter(([, value]) => value != null && value !== ''));
	let path = `api/v1/${resource}`;
	for (const variable of NAMES.filter((it) => names[it] !== undefined)) {
		const dots = names[variable] === '.' || names[variable] === '..';
		path += `/${dots ? '-' : encodeURIComponent(names[variable])}`;
		if (dots) {
			parameters.set(variable, names[variable]);
		}
	}
	return `${path}${suffix}${(parameters.size > 0) ? '?' : ''}${parameters}`;
}

/** Reads the latest state, or the replica's own copy if the group has no quorum. */
export async function read(address, signal) {
	try {
		const body = await send(address, { signal });
		updateConnection({ stale: false });
		return body;
	}
	catch (error) {
		if (error.status !== 503) {
			throw error;
		}
		const body = await send(`${address}${address.includes('?') ? '&' : '?'}consistency=stale`, { signal });
		updateConnection({ stale: true });
		return body;
	}
}

/** The entries of a profile by their keys. */
export async function readEntries({ application, profile }, signal) {
	const { entries } = await read(url('configs', { application, profile }), signal);
	return new Map(Object.entries(entries));
}

/** The entry, or null if there is none. */
export async function readEntry(id, signal) {
	try {
		return await read(url('configs', id), signal);
	}
	catch (error) {
		if (error.status === 404) {
			return null;
		}
		throw error;
	}
}

/** The statuses after which a write may or may not have been applied. */
const UNANSWERED = [0, 502, 504];

/** The statuses that the server remembers for an Idempotency-Key. */
const FINAL = [409, 412, 422];

/** The latest write that has had no final answer, as { request, idempotencyKey, outcomeUnknown }. */
let unsettled;

/**
 * Sends a write. Repeating one that got no final answer reuses its Idempotency-Key, so it is applied only once. An
 * error has the property "outcomeUnknown" if this attempt or an earlier one may have been applied.
 */
export async function write(method, address, { headers, ...options } = {}) {
	const request = JSON.stringify([method, address, headers, options.json]);
	// randomUUID() is not available over plain HTTP
	const attempt = unsettled = (unsettled?.request === request) ? unsettled
		: { request, idempotencyKey: crypto.getRandomValues(new Uint32Array(4)).join('-') };
	let sent = false;
	try {
		// The CSRF token changes when the user signs in again
		await loadSession();
		sent = true;
		const body = await send(address, { method, headers: { ...headers, ...csrfHeader(), 'Idempotency-Key': attempt.idempotencyKey }, ...options });
		unsettled = undefined;
		return body;
	}
	catch (error) {
		if (FINAL.includes(error.status)) {
			unsettled = undefined;
			throw error;
		}
		if (sent && UNANSWERED.includes(error.status)) {
			attempt.outcomeUnknown = true;
			error.message = 'No answer arrived, so this may or may not have been saved. Try again: it is not applied twice.';
		}
		else if (error.status === 401) {
			error.message = 'Your session has expired. Sign in again in another tab, then try again here.';
		}
		throw Object.assign(error, { outcomeUnknown: attempt.outcomeUnknown });
	}
	finally {
		reload();
	}
}
