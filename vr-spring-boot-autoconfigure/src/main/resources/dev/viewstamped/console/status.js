// The status of the replica that serves the page. Every page shows some of it.

import { loadSettings, read } from './endpoint.js';
import { Feed, refreshFeeds } from './feed.js';

const listeners = new Set();

let connected = false;

export const status = new Feed({
	intervalMillis: 1000,
	refusals: [401, 403],
	async load() {
		if (!connected) {
			// The replica may have restarted with other settings
			await loadSettings();
		}
		return read('', { timeoutMillis: 3000 });
	},
	onupdate() {
		const reconnected = !connected && !status.error;
		connected = !status.error;
		if (reconnected) {
			refreshFeeds();
		}
		listeners.forEach((listener) => listener());
	},
});

/** Calls the listener after each attempt to load the status, until the signal is aborted. */
export function onStatus(listener, signal) {
	listeners.add(listener);
	signal?.addEventListener('abort', () => listeners.delete(listener));
}
