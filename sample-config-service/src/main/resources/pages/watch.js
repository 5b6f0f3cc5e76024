// The tab's one watch stream. It is closed while the tab is hidden, because a browser allows only six connections to
// an origin over HTTP/1.1.

import { connection, updateConnection } from './connection.js';
import { redraw, reload } from './events.js';
import { canForAny, loadSession } from './session.js';
import { RequestError } from './ui.js';

const CHECK_MILLIS = 1500;

let stream;

let checking;

export function watch() {
	document.addEventListener('visibilitychange', () => document.hidden ? close() : reconnect());
	setInterval(reconnect, CHECK_MILLIS);
	open();
}

/** EventSource does not say why it failed, and gives up after an error status. Asking for the session tells why. */
async function reconnect() {
	const broken = connection.unreachable || connection.signedOut || (!stream && canForAny('reader'));
	if (broken && !checking && !document.hidden) {
		checking = true;
		close();
		await loadSession().then(open, (error) => error instanceof RequestError || reportError(error));
		checking = false;
		redraw();
	}
}

function open() {
	if (document.hidden || !canForAny('reader')) {
		return;
	}
	stream = new EventSource(new URL('api/v1/watch', location.origin + location.pathname));
	// The page loads its data again instead of resuming, so it misses nothing
	const start = () => {
		updateConnection({ live: true, stale: false });
		reload();
	};
	stream.addEventListener('ready', start);
	stream.addEventListener('reset', start);
	stream.addEventListener('change', (event) => reload(JSON.parse(event.data).changes));
	stream.addEventListener('error', () => {
		close();
		updateConnection({ live: false, answeredAt: connection.live ? Date.now() : connection.answeredAt });
	});
}

function close() {
	stream?.close();
	stream = undefined;
}
