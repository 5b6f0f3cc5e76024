import { isMasked, twoLines, valuePreview } from '../parts.js';
import { badge, card, el, formatNumber, pageHeader, table, time } from '../ui.js';
import { workLists } from './work.js';

const FEED_STATES = { waiting: 'Waits for protocol 2', starting: 'Starts', existing: 'Delivers existing entries', following: 'Follows' };

function existingEntries({ existing }) {
	if (!existing) {
		return el('span.muted', 'Not requested');
	}
	return formatNumber(existing.entries) + (existing.ended ? '' : ` of about ${formatNumber(existing.mapSize)}`);
}

export default function outbox(page) {
	const counts = page.poll('events');
	const lists = workLists(page, {
		part: 'events', route: 'outbox', noun: 'event', iconName: 'send', consequence: 'will never be delivered to its listener.',
		id: (event) => event.key, name: (event) => `${event.type} for ${event.listener}`,
		details: (event) => ({ ID: event.id, Published: time(event.published) }),
		columns: [
			{ label: 'Event', class: 'wide', cell: (event) => twoLines([el('span.name', { title: event.id }, event.type), ` for ${event.listener}`],
				isMasked(event.value) ? event.id : valuePreview(event.value)) },
			{ label: 'Published', class: 'nowrap', cell: (event) => twoLines(time(event.published), `at op ${formatNumber(event.opNumber)}`) },
		],
	});
	return () => [
		pageHeader('Outbox', 'Events that wait for their listener, which gets them at least once and in order. An event that keeps failing is parked.'),
		counts.data?.listeners.length > 0 && card({ key: 'listeners' }, table({
			caption: 'Listeners', rows: counts.data.listeners, key: (listener) => listener.id,
			columns: [
				{ label: 'Listener', cell: (listener) => el('span.name', listener.id) },
				{ label: 'Parked', class: 'num', cell: ({ parked }) => (parked > 0) ? badge(formatNumber(parked), 'danger') : 0 },
				{ label: 'Pending', class: 'num', cell: (listener) => formatNumber(listener.pending) },
				{ label: 'Oldest pending', class: 'num', cell: ({ oldest }) => oldest ? time(oldest, { relative: true }) : el('span.muted', 'None') },
				{ label: 'Failed attempts', class: 'num', cell: (listener) => formatNumber(listener.attempts) },
				{ label: 'Largest key', cell: ({ largestKey }) => largestKey ? twoLines(largestKey.key, `${formatNumber(largestKey.events)} pending`) : el('span.muted', 'None') },
			],
		})),
		counts.data?.feeds.length > 0 && card({ key: 'feeds' }, table({
			caption: 'Feeds', rows: counts.data.feeds, key: (feed) => feed.id,
			columns: [
				{ label: 'Feed', cell: (feed) => el('span.name', feed.id) },
				{ label: 'Map', cell: (feed) => el('span.name', feed.map) },
				{ label: 'State', cell: (feed) => FEED_STATES[feed.state] },
				{ label: 'Existing entries', class: 'num', cell: existingEntries },
			],
		})),
		lists(),
	];
}
