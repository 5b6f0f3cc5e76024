// Data that a page shows, and that follows the changes in the service.

import { connection } from './connection.js';
import { onReload, redraw } from './events.js';
import { banner, el, RequestError } from './ui.js';

const PAUSE_MILLIS = 400;

const RETRY_MILLIS = 3000;

/**
 * Returns { data, error }, and keeps it up to date until the signal is aborted. It calls fetchData() now, after each
 * change for which affectedBy(change) is true, and until a failure has passed. There is one request at a time.
 */
export function load(signal, fetchData, affectedBy = () => true) {
	const result = {};
	let running, outdated, retry;
	const run = async () => {
		outdated = true;
		if (running) {
			return;
		}
		running = true;
		clearTimeout(retry);
		while (outdated && !signal.aborted) {
			outdated = false;
			try {
				Object.assign(result, { data: await fetchData(), error: undefined });
			}
			catch (error) {
				result.error = error;
				if (!(error instanceof RequestError || signal.aborted)) {
					reportError(error);
				}
			}
			redraw();
			await new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS));
		}
		running = false;
		if (!signal.aborted && (connection.stale || result.error?.status === 0 || result.error?.status >= 429)) {
			retry = setTimeout(run, RETRY_MILLIS);
		}
	};
	onReload((changes) => (!changes || changes.some(affectedBy)) && run(), signal);
	run();
	return result;
}

/** Builds content from the result of load(), below an explanation if its latest request failed. */
export function loaded({ data, error }, build) {
	const explainedAbove = connection.unreachable || connection.signedOut;
	return [
		error && !explainedAbove && el('div', { key: 'error' }, banner('danger', error.message)),
		data ? build(data) : !error && el('p.muted.loading', 'Loading…'),
	];
}
