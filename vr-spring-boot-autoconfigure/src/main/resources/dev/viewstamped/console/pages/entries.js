// The entries of one map: the search form, and the pages of its result.

import { itemPath, parseStored, settings } from '../endpoint.js';
import { actionButton, isMasked, loaded, maskNote, pager, valuePreview } from '../parts.js';
import { card, el, emptyState, formatSize, icon, link, pageHeader, table, time } from '../ui.js';
import { correctEntry, deleteEntry } from './correction.js';

/**
 * @typedef {{ key?: unknown, rawKey?: string, value: unknown, bytes: number, expiresAt?: string }} Entry
 * @typedef {{ entries: Entry[], next?: string, partial?: string }} Listing
 * @typedef {{ map: string, name: string, declared: boolean }} Index
 * @typedef {{ query: URLSearchParams, signal: AbortSignal, poll: Function, redraw: () => void }} Page
 */

const PAGE_SIZE = 50;

/** The parameters whose values the user types. */
const TYPED = ['key', 'value', 'prefix', 'start', 'end', 'partition'];

/**
 * @param {Page} page
 * @param {string} map
 */
export default function entries(page, map) {
	const { query } = page;
	const typed = TYPED.filter((name) => query.has(name)).map((name) => [name, unquoted(query.get(name) ?? '')]);
	const feed = page.poll(itemPath('maps', map), {
		intervalMillis: 5000, parse: parseStored,
		query: { size: PAGE_SIZE, from: query.get('from'), index: query.get('index'), order: query.get('order'), ...Object.fromEntries(typed) },
	});
	const form = searchForm(page, map);
	const order = query.has('index') ? `the order of the index ${query.get('index')}` : 'key order';
	return (/** @type {{ groupNumber?: number }} */ node) => [
		el('nav.breadcrumbs', { 'aria-label': 'Breadcrumbs' }, el('a', { href: '#/maps' }, 'Maps'), el('span', map)),
		pageHeader(map, `The entries in ${order}, as they are stored.`),
		form(node.groupNumber !== undefined),
		loaded(feed, (/** @type {Listing} */ { entries: rows, next, partial }) => {
			const masked = rows.some((entry) => isMasked(entry.key) && isMasked(entry.value));
			const correctable = !masked && rows.some((entry) => entry.rawKey === undefined);
			return [
				masked && maskNote(),
				partial && el('p.notice', icon('info'), el('span', `${partial}.`)),
				card({ key: 'entries', footer: pager(['maps', map], query, next) }, el('.entry-table', table({
					caption: 'Entries', rows, key: (/** @type {Entry} */ entry) => entry.rawKey ?? JSON.stringify(entry.key),
					empty: emptyState('database', (typed.length > 0) ? 'No entry matches' : 'No entries', undefined),
					columns: columns(rows, correctable && settings.allowCorrections && ((entry) => buttons(map, entry, page.signal))),
				}))),
				correctable && !settings.allowCorrections && el('p.notice', icon('lock'),
					el('span', 'To correct entries here, set ', el('code', 'management.endpoint.vr.allow-corrections=true'), '.')),
			];
		}),
	];
}

/**
 * @param {Entry[]} rows
 * @param {((entry: Entry) => unknown) | false | undefined} actions
 * @returns {({ label: string, class?: string, cell: (entry: Entry) => unknown } | false | undefined)[]}
 */
function columns(rows, actions) {
	return [
		{ label: 'Key', cell: (entry) => (entry.rawKey === undefined) ? valuePreview(entry.key, 'Key') : el('code', entry.rawKey) },
		{ label: 'Value', cell: (entry) => valuePreview(entry.value) },
		rows.some((entry) => entry.expiresAt) && { label: 'Expires', class: 'nowrap', cell: (entry) => entry.expiresAt && time(entry.expiresAt) },
		{ label: 'Size', class: 'num', cell: (entry) => formatSize(entry.bytes) },
		actions && { label: 'Actions', class: 'actions', cell: actions },
	];
}

/**
 * @param {string} map
 * @param {Entry} entry
 * @param {AbortSignal} signal
 */
function buttons(map, entry, signal) {
	const key = (typeof entry.key === 'string') ? entry.key : JSON.stringify(entry.key);
	return entry.rawKey === undefined && [
		actionButton('Correct', () => correctEntry({ map, key, signal }), { name: `Correct ${key}` }),
		actionButton('Delete', () => deleteEntry({ map, key, signal }), { style: 'small danger', name: `Delete ${key}` }),
	];
}

/**
 * The table shows a string as JSON, whereas the endpoint takes it without its quotes.
 * @param {string} text
 */
function unquoted(text) {
	return /^ *"([^"\\\p{Cc}]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*" *$/u.test(text) ? JSON.parse(text) : text;
}

/**
 * Returns a function that builds the form. Its fields depend on what the user has chosen so far.
 * @param {Page} page
 * @param {string} map
 */
function searchForm(page, map) {
	const { query } = page;
	const indexes = page.poll('indexes', { intervalMillis: 30_000 });
	/** @type {Record<string, string>} */
	const chosen = {
		index: query.get('index') ?? '',
		match: query.has('prefix') ? 'prefix' : (query.has('start') || query.has('end')) ? 'range' : 'equal',
		order: query.get('order') ?? '',
	};
	const select = (/** @type {string} */ name, /** @type {string} */ label, /** @type {string[][]} */ options) => el('select', {
		key: name, 'aria-label': label,
		onchange: (/** @type {{ target: HTMLSelectElement }} */ { target }) => {
			chosen[name] = target.value;
			page.redraw();
		},
	}, options.map(([value, text]) => el('option', { key: value, value, selected: value === chosen[name] }, text)));
	const input = (/** @type {string} */ name, /** @type {string} */ label, /** @type {string} */ placeholder) =>
		el('input', { key: name, type: 'search', name, value: query.get(name), 'aria-label': label, placeholder });
	const onsubmit = (/** @type {SubmitEvent & { target: HTMLFormElement }} */ event) => {
		event.preventDefault();
		const fields = [['index', chosen.index], ['order', chosen.order], ...new FormData(event.target)];
		location.hash = link(['maps', map], Object.fromEntries(fields.filter(([, value]) => value !== '')));
	};
	return (/** @type {boolean} */ partitioned) => {
		/** @type {Index[]} */
		const all = indexes.data?.indexes ?? [];
		const names = new Set([chosen.index, ...all.filter((index) => index.map === map && index.declared).map((index) => index.name)]);
		return el('form.toolbar', { role: 'search', onsubmit },
			select('index', 'Search by', [['', 'Key'], ...[...names].filter(Boolean).sort().map((name) => [name, `Index ${name}`])]),
			select('match', 'Comparison', [['equal', 'is'], ['prefix', 'starts with'], ['range', 'is between']]),
			chosen.match === 'equal' && (chosen.index ? input('value', 'Indexed value', 'A value, or a record as JSON') : input('key', 'Key', 'A key, or a record as JSON')),
			chosen.match === 'prefix' && input('prefix', 'Prefix', 'The start of a text, or leading components as JSON'),
			chosen.match === 'range' && [input('start', 'Start', 'Start, included'), input('end', 'End', 'End, excluded')],
			partitioned && chosen.index && input('partition', 'Partition key', 'Partition key, if the map has one'),
			select('order', 'Order', [['', 'Ascending'], ['descending', 'Descending']]),
			el('button', { type: 'submit' }, 'Find'));
	};
}
