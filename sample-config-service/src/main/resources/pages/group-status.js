// The state of the group, from the endpoint of the console. Only operators of the whole service may read it.

import { canForAll, session } from './session.js';
import { request, RequestError } from './ui.js';

/** The latest response of /actuator/vr, if there has been one. */
export let groupStatus;

let endpoint;

/** Returns null if this page cannot read the endpoint, for example because it is on another port. */
export async function loadGroupStatus() {
	const consoleUrl = session.consoleUrl && new URL(session.consoleUrl, location.href);
	if (!canForAll('operator') || consoleUrl?.origin !== location.origin) {
		return null;
	}
	try {
		endpoint ??= (await request(`${consoleUrl.pathname}settings.json`)).endpoint;
		groupStatus = await request(endpoint);
		return groupStatus;
	}
	catch (error) {
		if (error instanceof RequestError) {
			return null;
		}
		throw error;
	}
}
