// What the timers and the outbox have in common: lists of parked and pending work, with retry and discard.

import { itemPath, parseStored, write } from '../endpoint.js';
import { actionButton, confirmAndPerform, isMasked, loaded, maskNote, pager, perform, readOnlyNote, twoLines } from '../parts.js';
import { card, el, emptyState, facts, formatCount, table, time } from '../ui.js';

/**
 * Starts polling both lists of a part of the endpoint, and returns a function that builds them. Options:
 *   part, noun: "timers" and "timer"; route: the name of the page; iconName
 *   id(item), name(item): what identifies an item, and what a user calls it
 *   details(item): the facts that tell it from others of that name, even if its value is masked
 *   columns: those before the failure; consequence: what it means to discard an item
 */
export function workLists(page, options) {
	const { part, route, noun, iconName } = options;
	// A link to the next page of one list shows only that list
	const lists = ['parked', 'pending'].filter((state) => state === (page.path[0] ?? state))
		.map((state) => ({ state, feed: page.poll(`${part}/${state}`, { query: { from: page.query.get('from') }, parse: parseStored }) }));
	const texts = {
		parked: { title: 'Parked', description: `These ${part} have used up their attempts, and wait for your decision.`, empty: `No ${noun} is parked` },
		pending: { title: 'Pending', description: `These ${part} wait for their first attempt or for a retry.`, empty: `No ${noun} is pending` },
	};
	return () => {
		const items = lists.flatMap(({ feed }) => feed.data?.[part] ?? []);
		return [
			items.length > 0 && readOnlyNote(),
			items.length > 0 && items.every((item) => isMasked(item.value)) && maskNote(),
			page.path.length > 0 && el('p', el('a', { href: `#/${route}` }, `Show parked and pending ${part}`)),
			lists.map(({ state, feed }) => loaded(feed, (list) => card({ ...texts[state], footer: pager([route, state], page.query, list.next) }, table({
				caption: `${texts[state].title} ${part}`, rows: list[part], key: options.id,
				empty: emptyState((state === 'parked') ? 'check' : iconName, texts[state].empty),
				columns: [
					...options.columns,
					list[part].some((item) => item.failure) && { label: 'Last failure', cell: failure },
					{ label: 'Actions', class: 'actions', cell: (item) => buttons(item, options) },
				],
			})))),
		];
	};
}

function failure({ failure: attempt, attempts }) {
	return attempt && twoLines(isMasked(attempt.message) ? attempt.code : attempt.message,
		[time(attempt.time), ` · ${formatCount(attempts, 'attempt')}`, !isMasked(attempt.message) && ` · ${attempt.code}`]);
}

function buttons(item, { part, noun, id, name, details, consequence }) {
	const send = (method) => write(method, itemPath(part, id(item)));
	const discard = () => confirmAndPerform({
		title: `Discard this ${noun}?`, confirm: 'Discard', danger: true, action: () => send('DELETE'), success: `The ${noun} ${name(item)} was discarded.`,
		body: [
			el('p', el('strong', name(item)), ` ${consequence} This cannot be undone.`),
			facts(details(item)),
			!isMasked(item.value) && el('pre', JSON.stringify(item.value, null, 2)),
		],
	});
	return [
		item.failure && actionButton('Retry', () => perform(() => send('POST'), `The ${noun} ${name(item)} will be retried.`), { name: `Retry ${name(item)}` }),
		actionButton('Discard', discard, { style: 'small danger', name: `Discard ${name(item)}` }),
	];
}
