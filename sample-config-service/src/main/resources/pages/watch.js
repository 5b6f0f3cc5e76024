// The tab's one watch stream. It is closed while the tab is hidden, because a browser allows only six connections to
// an origin over HTTP/1.1.

import { connection, updateConnection } from './connection.js';
import { redraw, reload } from './events.js';
import { canForAny, loadSession } from './session.js';

const RETRY_MILLIS = 2000;

let stream;

let retry;

export function watch() {
	document.addEventListener('visibilitychange', connect);
	open();
}

/** EventSource does not say why it failed, and gives up after an error status. Asking for the session tells why. */
async function connect() {
	close();
	if (!document.hidden) {
		await loadSession().then(open, connectLater);
		redraw();
	}
}

function connectLater() {
	close();
	updateConnection({ live: false });
	retry = setTimeout(connect, RETRY_MILLIS);
}

function open() {
	close();
	if (document.hidden || !canForAny('reader')) {
		return;
	}
	stream = new EventSource(new URL('api/v1/watch', location.origin + location.pathname));
	// The page loads its data again instead of resuming, so it misses nothing
	const start = () => {
		updateConnection({ live: true });
		reload();
	};
	stream.addEventListener('ready', start);
	stream.addEventListener('reset', start);
	stream.addEventListener('change', (event) => reload(JSON.parse(event.data).changes));
	stream.addEventListener('error', () => {
		if (connection.live) {
			connection.answeredAt = Date.now();
			connection.live = false;
			connect();
		}
		else {
			connectLater();
		}
	});
}

function close() {
	clearTimeout(retry);
	stream?.close();
}
