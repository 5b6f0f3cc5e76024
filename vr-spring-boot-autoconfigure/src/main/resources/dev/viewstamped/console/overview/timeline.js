import { membersOf } from '../group.js';
import { loaded } from '../parts.js';
import { onStatus, status } from '../status.js';
import { badge, card, dialog, el, emptyState, formatDuration, icon, time } from '../ui.js';

const SHOWN = 4;

const SHOWN_DECISIONS = 8;

const TYPES = {
	'view-change': { iconName: 'swap', tone: 'info' },
	reconfiguration: { iconName: 'server', tone: 'info' },
	decision: { iconName: 'server', tone: 'ok' },
	upgrade: { iconName: 'upgrade', tone: 'info' },
	'member-down': { iconName: 'close', tone: 'danger' },
	'member-up': { iconName: 'check', tone: 'ok' },
	'quorum-lost': { iconName: 'close', tone: 'danger' },
	'quorum-restored': { iconName: 'check', tone: 'ok' },
	recovery: { iconName: 'server', tone: 'warn' },
	'other-group': { iconName: 'server', tone: 'danger' },
	correction: { iconName: 'edit', tone: 'warn' },
	stopped: { iconName: 'stop', tone: 'danger' },
	started: { iconName: 'play', tone: 'neutral' },
};

/** Polls the timeline: seldom, because it can be long, but at once when the status shows that something has happened. */
export function pollTimeline(page) {
	const feed = page.poll('timeline', { intervalMillis: 3000 });
	const summarize = (node = {}) => [node.view, node.epoch, membersOf(node).map((member) => member.state)].join();
	let known = summarize(status.data);
	onStatus(() => {
		if (summarize(status.data) !== known) {
			known = summarize(status.data);
			feed.refresh();
		}
	}, page.signal);
	return feed;
}

export function timelineCard(feed) {
	const all = feed.data?.events ?? [];
	const showAll = () => dialog({ title: 'Timeline', body: [el('p.muted', { tabindex: -1, autofocus: true }, 'What this instance has seen since it started, newest first.'), list(all)] });
	return feed.error?.status !== 404 && card({
		title: 'Timeline',
		actions: all.length > SHOWN && el('button.small.quiet', { onclick: showAll }, 'Show all'),
	}, loaded(feed, ({ events }) => (events.length === 0) ? emptyState('history', 'Nothing has happened yet', 'Failovers appear here with their reasons.')
		: el('.card-body', list(events.slice(0, SHOWN)))));
}

/** The latest decisions of a group that manages its own members. */
export function decisionsCard(feed) {
	return card({ title: 'Decisions', description: 'What the primary has changed since this instance joined, and why.' }, loaded(feed, ({ events }) => {
		const decisions = events.filter((event) => event.type === 'decision').slice(0, SHOWN_DECISIONS);
		return (decisions.length === 0) ? emptyState('history', 'No decisions yet') : el('.card-body', list(decisions));
	}));
}

function list(events) {
	return el('ol.timeline', events.map((event) => {
		const { iconName, tone } = TYPES[event.type] ?? { iconName: 'info', tone: 'neutral' };
		return el('li', { key: `${event.time} ${event.message}` }, el('span.marker', { class: tone }, icon(iconName)), el('div',
			el('p', event.message),
			el('.row.muted.small', time(event.time), event.type === 'view-change' && `View ${event.view}`,
				event.pauseMillis !== undefined && badge(`Writes paused ${formatDuration(event.pauseMillis)}`, 'warn'))));
	}));
}
