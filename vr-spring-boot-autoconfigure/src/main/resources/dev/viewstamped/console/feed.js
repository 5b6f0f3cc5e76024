// Polling. A feed has one request in progress at a time, and sends none while the tab is hidden. Feeds poll on the
// same tick and report together, so that the browser paints once for all of them.

import { RequestError } from './ui.js';

/** Statuses after which a feed pauses until refreshFeeds(). Repeating a 401 would open one login prompt after another. */
const REFUSALS = [400, 401, 403, 404];

/** How long a feed waits for the other feeds of its tick before it reports. */
const BATCH_MILLIS = 100;

const feeds = new Set();

const unreported = new Set();

let loading = 0;

let batchTimer;

function report() {
	clearTimeout(batchTimer);
	batchTimer = undefined;
	const listeners = [...unreported];
	unreported.clear();
	listeners.forEach((listener) => listener());
}

/** The latest result of a request that is repeated. */
export class Feed {

	/** The latest answer. It outlasts a failure, but not a refusal. */
	data;

	/** The failure of the latest request, if it failed. */
	error;

	/** When the latest answer arrived, in epoch milliseconds. */
	updatedAt;

	#options;

	#timer;

	#latestRequest;

	constructor({ load, intervalMillis, onupdate, signal, refusals = REFUSALS }) {
		this.#options = { load, intervalMillis, onupdate, refusals };
		feeds.add(this);
		signal?.addEventListener('abort', () => feeds.delete(this));
		queueMicrotask(() => this.refresh());
	}

	async refresh() {
		clearTimeout(this.#timer);
		if (document.hidden || !feeds.has(this)) {
			return;
		}
		const { load, intervalMillis, onupdate, refusals } = this.#options;
		const current = this.#latestRequest = Promise.resolve(this.data).then(load);
		loading++;
		const [{ value, reason }] = await Promise.allSettled([current]);
		loading--;
		if (current !== this.#latestRequest || !feeds.has(this)) {
			return;
		}
		this.error = reason;
		if (!reason) {
			this.data = value;
			this.updatedAt = Date.now();
		}
		else if (!(reason instanceof RequestError)) {
			reportError(reason);
		}
		if (refusals.includes(reason?.status)) {
			this.data = undefined;
		}
		else {
			this.#timer = setTimeout(() => this.refresh(), intervalMillis - Date.now() % intervalMillis + 1);
		}
		unreported.add(onupdate);
		if (loading === 0) {
			report();
		}
		else {
			batchTimer ??= setTimeout(report, BATCH_MILLIS);
		}
	}

}

/** Makes all feeds load now, for example after a change. */
export function refreshFeeds() {
	return Promise.all([...feeds].map((feed) => feed.refresh()));
}

document.addEventListener('visibilitychange', refreshFeeds);
