// Commands per second and latency, as charts and as a table.

import { read } from '../endpoint.js';
import { loaded } from '../parts.js';
import { banner, card, dialog, el, formatDuration, formatNumber, table, time } from '../ui.js';
import { Chart } from './chart.js';

const HISTORY_MILLIS = 600_000;

const RANGES_IN_MINUTES = [1, 10];

const COMMANDS = [{ label: 'in the group', color: '--accent', filled: true, value: (sample) => sample.commands }];

const LATENCY = [
	{ label: 'p50', color: '--accent', value: (sample) => sample.latencyMillis?.p50 },
	{ label: 'p99', color: '--warn', dashed: true, value: (sample) => sample.latencyMillis?.p99 },
];

const QUEUE_DELAY = [{ label: 'oldest request', color: '--accent', filled: true, value: (sample) => sample.load?.queueDelayMillis }];

const LOAD_SAMPLES = 10;

/** Starts polling, and returns a function that builds the card. */
export function activityCard(page, timeline) {
	const feed = page.poll(loadSamples, { intervalMillis: 1000 });
	const charts = [
		new Chart({ title: 'Commands per second', series: COMMANDS, format: formatNumber, signal: page.signal,
			emptyText: 'Only a replica that serves knows this' }),
		new Chart({ title: 'Latency of calls on this instance', series: LATENCY, format: formatDuration, signal: page.signal,
			emptyText: 'No commands were called on this instance' }),
		new Chart({ title: 'Queue delay at the primary', series: QUEUE_DELAY, format: formatDuration, signal: page.signal,
			emptyText: 'Only the primary has a queue. Open its console' }),
	];
	let minutes = RANGES_IN_MINUTES[0];
	const choose = (range) => {
		minutes = range;
		page.redraw();
	};
	return () => feed.error?.status !== 404 && card({
		title: 'Activity',
		actions: [
			el('button.small.quiet', { onclick: () => showTable(feed.data ?? []) }, 'Show as table'),
			el('.segmented', RANGES_IN_MINUTES.map((range) => el('button', { 'aria-pressed': range === minutes, onclick: () => choose(range) }, `${range} min`))),
		],
	}, loaded(feed, (samples) => {
		const marks = (timeline.data?.events ?? []).filter((event) => event.type === 'view-change')
			.map((event) => ({ time: Date.parse(event.time), label: `View ${event.view}` }));
		return el('.card-body.stack.tight', loadSummary(samples), charts.map((chart) => chart.show(samples, marks, minutes * 60_000)));
	}));
}

/** Says what has kept the primary busy in the last seconds, and warns if it has refused requests. */
function loadSummary(samples) {
	const loads = samples.slice(-LOAD_SAMPLES).map((sample) => sample.load).filter(Boolean);
	const sum = (values) => values.reduce((total, value) => total + value, 0);
	const [busiest] = [...Map.groupBy(loads.flatMap((load) => Object.entries(load.shares)), ([command]) => command)]
		.map(([command, shares]) => ({ command, percent: Math.round(100 * sum(shares.map(([, share]) => share)) / loads.length) }))
		.sort((a, b) => b.percent - a.percent);
	const refusals = sum(loads.map((load) => load.refusals));
	const text = (busiest?.percent > 0) ? ['The busiest command, ', el('code', busiest.command), `, took ${busiest.percent} % of the primary's time.`] : [];
	if (refusals > 0) {
		return banner('warn', `Overloaded: ${formatNumber(refusals)} requests were refused in the last ${loads.length} s. `, ...text);
	}
	return text.length > 0 && el('p.muted', ...text);
}

/** Asks only for the samples that are new. */
async function loadSamples(known = []) {
	const { samples } = await read('activity', { query: { from: known.at(-1)?.time } });
	const all = [...known.filter((sample) => !(sample.time >= samples[0]?.time)), ...samples];
	return all.filter((sample) => sample.time > all.at(-1).time - HISTORY_MILLIS);
}

function showTable(samples) {
	const minutes = [...Map.groupBy(samples, (sample) => Math.floor(sample.time / 60_000)).values()].reverse();
	const column = (label, { value }, summarize, format) => ({ label, class: 'num', cell: (minute) => {
		const values = minute.map(value).filter((it) => it !== undefined);
		return (values.length > 0) ? format(summarize(...values)) : 'None';
	} });
	const mean = (...values) => values.reduce((sum, it) => sum + it) / values.length;
	dialog({ title: 'Activity by minute', wide: true, body: card({}, table({
		caption: 'Activity by minute', rows: minutes,
		columns: [
			{ label: 'From', cell: (minute) => time(minute[0].time) },
			column('Commands per second', COMMANDS[0], mean, formatNumber),
			column('Peak', COMMANDS[0], Math.max, formatNumber),
			...LATENCY.map((series) => column(`Highest ${series.label}`, series, Math.max, formatDuration)),
		],
	})) });
}
