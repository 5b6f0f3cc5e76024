// The dialogs that replace or delete one entry. A value stays text throughout, because parsing it would change the
// digits of its numbers and the order of its properties.

import { itemPath, readTagged, write } from '../endpoint.js';
import { refreshFeeds } from '../feed.js';
import { confirmAndPerform, perform } from '../parts.js';
import { RequestError, banner, dialog, el, field, toast } from '../ui.js';

/**
 * @typedef {{ map: string, key: string, signal: AbortSignal }} Target
 * @typedef {{ text: string, tag: string }} Stored
 */

const TOKEN = /"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;

const CONFLICT = 'The entry has changed since you opened it, so nothing was saved. '
	+ 'Your text is unchanged. Compare it with the value that is stored now, because saving replaces all of that value.';

/**
 * Lets the user edit the value and review the change, until it is saved or the user gives up.
 * @param {Target} target
 */
export function correctEntry(target) {
	return perform(async () => {
		let stored = await load(target);
		let draft = indented(stored.text);
		let conflict = false;
		while (!target.signal.aborted) {
			draft = await edit(target, stored, draft, conflict);
			const outcome = draft && await review(target, stored, draft);
			if (!draft || outcome === 'saved') {
				return;
			}
			if (outcome === 'conflict') {
				conflict = true;
				stored = await load(target);
			}
		}
	}, null);
}

/** @param {Target} target */
export function deleteEntry(target) {
	return perform(async () => {
		const stored = await load(target);
		await confirmAndPerform({
			title: `Delete ${target.key}?`, confirm: 'Delete', danger: true, success: 'The entry was deleted.', action: () => send('DELETE', target, stored),
			body: [el('p', `This removes the entry from ${target.map}, and cannot be undone.`), pane('Stored value', indented(stored.text))],
		});
	}, null);
}

/**
 * @param {Target} target
 * @returns {Promise<Stored>}
 */
function load({ map, key }) {
	return readTagged(itemPath('entries', map), { key });
}

/**
 * @param {string} method
 * @param {Target} target
 * @param {Stored} stored
 * @param {string} [text]
 */
function send(method, { map, key }, stored, text) {
	return write(method, itemPath('entries', map), { query: { key }, text, ifMatch: stored.tag });
}

/**
 * Returns the new text, or undefined if the user cancels.
 * @param {Target} target
 * @param {Stored} stored
 * @param {string} draft
 * @param {boolean} conflict
 */
function edit(target, stored, draft, conflict) {
	const rows = Math.min(20, draft.split('\n').length + 1);
	return dialog({
		title: `Correct ${target.key} in ${target.map}`, confirm: 'Review', wide: true,
		body: [
			conflict && el('div', { role: 'alert' }, banner('warn', CONFLICT)),
			el('.grid', pane('Stored value', indented(stored.text), conflict ? draft : undefined),
				field('New value', el('textarea.json', { name: 'value', rows, spellcheck: 'false', value: draft }), undefined)),
		],
		action: (/** @type {FormData} */ form) => {
			const text = String(form.get('value'));
			// The dialog shows the error of a text that is not JSON
			JSON.parse(text);
			return indented(text);
		},
	});
}

/**
 * Returns 'saved', 'conflict', or undefined if the user goes back. The dialog shows any other failure.
 * @param {Target} target
 * @param {Stored} stored
 * @param {string} draft
 */
function review(target, stored, draft) {
	const old = indented(stored.text);
	return dialog({
		title: `Save ${target.key} in ${target.map}?`, confirm: 'Save', cancel: 'Back', wide: true,
		body: [
			el('.grid', pane('Old value', old, draft, 'del'), pane('New value', draft, old, 'ins')),
			el('p.muted', 'Indexes and listeners see the change, but none of the application\'s handlers checks it. The expiry time stays the same.'),
		],
		action: async () => {
			try {
				toast((await send('POST', target, stored, tokens(draft).join(''))).message);
				return 'saved';
			}
			catch (error) {
				if (error instanceof RequestError && error.status === 412) {
					return 'conflict';
				}
				throw error;
			}
			finally {
				refreshFeeds();
			}
		},
	});
}

/**
 * A value under a heading. The lines that differ from "other" are marked, and if it has more or fewer, all between them.
 * @param {string} title
 * @param {string} text
 * @param {string} [other]
 */
function pane(title, text, other = text, marker = 'mark') {
	const [lines, others] = [text.split('\n'), other.split('\n')];
	const added = lines.length - others.length;
	const first = lines.findIndex((line, i) => line !== others[i]);
	const last = Math.max(first + added - 1, lines.findLastIndex((line, i) => line !== others[i - added]));
	const differs = (/** @type {number} */ i) => (added === 0) ? lines[i] !== others[i] : i >= first && i <= last;
	return el('.field', el('.json-title', title), el('pre.json', { tabindex: 0, role: 'group', 'aria-label': title },
		lines.map((line, i) => el(differs(i) ? marker : 'span', line))));
}

/** @param {string} json */
function tokens(json) {
	return json.match(TOKEN) ?? [];
}

/** @param {string} json */
function indented(json) {
	let depth = 0;
	const newline = () => `\n${'  '.repeat(depth)}`;
	return tokens(json).map((token) => {
		if (token === '{' || token === '[') {
			depth++;
			return token + newline();
		}
		if (token === '}' || token === ']') {
			depth--;
			return newline() + token;
		}
		return (token === ',') ? token + newline() : (token === ':') ? ': ' : token;
	}).join('');
}
