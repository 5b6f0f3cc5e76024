import { isMasked, twoLines, valuePreview } from '../parts.js';
import { el, formatNumber, formatRelative, pageHeader, stats, time } from '../ui.js';
import { workLists } from './work.js';

export default function timers(page) {
	const counts = page.poll('timers');
	const lists = workLists(page, {
		part: 'timers', route: 'timers', noun: 'timer', iconName: 'clock', consequence: 'will never run.',
		id: (timer) => timer.id, name: (timer) => timer.command,
		details: (timer) => ({ ID: timer.id, Due: time(timer.due) }),
		columns: [
			{ label: 'Command', class: 'wide', cell: (timer) => twoLines(el('span.name', { title: timer.id }, timer.command),
				isMasked(timer.value) ? timer.id : valuePreview(timer.value)) },
			{ label: 'Due', class: 'nowrap', cell: (timer) => twoLines(formatRelative(timer.due), time(timer.due)) },
		],
	});
	return () => [
		pageHeader('Timers', 'Commands that are scheduled to run later. A timer that keeps failing is parked.'),
		counts.data && stats(
			{ label: 'Parked', value: formatNumber(counts.data.parked), tone: counts.data.parked > 0 && 'danger' },
			{ label: 'Pending', value: formatNumber(counts.data.pending) },
			{ label: 'Next due', value: counts.data.nextDue ? formatRelative(counts.data.nextDue) : 'None' }),
		lists(),
	];
}
