// All of the console's data and actions go through the Actuator endpoint "vr", by way of this module.

import { RequestError, exchange, parseJson, request } from './ui.js';

export const READ_ONLY = 'The endpoint is read-only. To allow changes, set management.endpoint.vr.access=unrestricted.';

/**
 * The content of settings.json. It is empty until loadSettings() has succeeded.
 * @type {Record<string, any>}
 */
export let settings = {};

export async function loadSettings() {
	settings = await request('settings.json', { redirect: 'manual', timeoutMillis: 3000 });
}

/** Reads a path below the endpoint. Parameters in "query" that have no value are left out. */
export function read(path, { query, ...options } = {}) {
	return request(url(path, query), { redirect: 'manual', ...options }).catch(explain);
}

/** Reads a path as unparsed text, together with the tag that a write passes as "ifMatch". */
export async function readTagged(path, query) {
	const { body, headers } = await exchange(url(path, query), { redirect: 'manual', parse: (text) => text }).catch((error) => {
		error.body = (error.body && /json/.test(error.headers.get('Content-Type'))) ? parseJson(error.body) : undefined;
		error.message = error.body?.message ?? error.message;
		return explain(error);
	});
	return { text: body, tag: headers.get('ETag') };
}

/** Parses a list of the application's data, such that JSON.stringify() writes each number with its stored digits. */
export function parseStored(text) {
	return JSON.parse(text, (key, value, { source }) => (typeof value === 'number' && String(value) !== source) ? JSON.rawJSON(source) : value);
}

/**
 * Sends a write operation. The endpoint waits for up to a minute for the group.
 * @param {{ query?: object, json?: unknown, text?: string, ifMatch?: string }} [options] "text" is a body that is already JSON
 */
export async function write(method, path, options = {}) {
	const { query, json, text: body = JSON.stringify(json), ifMatch } = options;
	const headers = { ...await csrfHeaders(), ...(body && { 'Content-Type': 'application/json' }), ...(ifMatch && { 'If-Match': ifMatch }) };
	try {
		return await request(url(path, query), { method, body, headers, redirect: 'manual', timeoutMillis: 70_000 });
	}
	catch (error) {
		if (error.status === 0) {
			error.message += ' The request may have taken effect.';
		}
		return explain(error);
	}
}

/** Sends a write operation that responds with a file, and returns that file. */
export async function download(path, { query, onprogress }) {
	const headers = await csrfHeaders();
	const response = await fetch(new URL(url(path, query), location.origin), { method: 'POST', headers, redirect: 'error' });
	if (!response.ok) {
		const body = /json/.test(response.headers.get('Content-Type')) ? parseJson(await response.text()) : {};
		explain(new RequestError(body.message || `The server answered with status ${response.status}.`, response.status, body));
	}
	let bytes = 0;
	const counting = new TransformStream({
		transform(chunk, output) {
			onprogress(bytes += chunk.length);
			output.enqueue(chunk);
		},
	});
	const content = await new Response(response.body.pipeThrough(counting)).blob();
	const name = response.headers.get('Content-Disposition')?.match(/filename="?([^";]+)/)?.[1];
	return new File([content], name ?? path, { type: 'application/octet-stream' });
}

/**
 * The path of an item whose names may contain slashes. A browser would resolve an empty segment, "." or "..", and
 * so address another item.
 */
export function itemPath(...names) {
	const segments = names.flatMap((name) => name.split('/'));
	if (segments.some((segment) => /^\.{0,2}$/.test(segment))) {
		throw new RequestError(`A URL cannot express the name ${names.slice(1).join('/')}. Use the endpoint's JMX operations.`, 400);
	}
	return segments.map(encodeURIComponent).join('/');
}

/** Loads the token again, because it changes with the session and when the replica restarts. */
async function csrfHeaders() {
	await loadSettings().catch(explain);
	return settings.csrf ? { [settings.csrf.header]: settings.csrf.token } : {};
}

function url(path, query = {}) {
	const parameters = String(new URLSearchParams(Object.entries(query).filter(([, value]) => value != null)));
	return `${settings.endpoint}${path && '/'}${path}${parameters && '?'}${parameters}`;
}

function explain(error) {
	if (error instanceof RequestError) {
		error.message = {
			401: 'You are not signed in, or your session has ended. Reload the page to sign in.',
			403: error.body?.message || 'Your account is not allowed to do this. The console has the same access rules as the Actuator endpoint.',
			405: READ_ONLY,
		}[error.status] ?? error.message;
	}
	throw error;
}
