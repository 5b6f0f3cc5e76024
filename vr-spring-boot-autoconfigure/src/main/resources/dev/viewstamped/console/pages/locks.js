import { write } from '../endpoint.js';
import { actionButton, confirmAndPerform, isMasked, loaded, maskNote, pager, readOnlyNote, stateBadge, twoLines } from '../parts.js';
import { card, el, emptyState, facts, formatDuration, formatNumber, pageHeader, table } from '../ui.js';

export default function locks(page) {
	const feed = page.poll('locks', { query: { from: page.query.get('from') } });
	return () => [
		pageHeader('Locks', 'Who holds which lock. A process may keep a released lock cached until another process asks for it.'),
		loaded(feed, ({ locks: rows, next }) => [
			rows.length > 0 && readOnlyNote(),
			rows.some((lock) => isMasked(lock.name)) && maskNote(),
			card({ key: 'locks', footer: pager(['locks'], page.query, next) }, table({
				caption: 'Locks', rows, key: (lock) => lock.fencingToken,
				empty: emptyState('lock', 'No lock is held', ['Locks of ', el('code', 'ReplicatedLocks'), ', scheduled jobs and leader election appear here.']),
				columns: [
					{ label: 'Lock', cell: (lock) => twoLines(isMasked(lock.name) ? el('span.muted', 'Masked') : el('span.name', lock.name), `Fencing token ${lock.fencingToken}`) },
					{ label: 'State', cell: (lock) => stateBadge(lock.inUse ? { label: 'In use', tone: 'info' } : { label: 'In use or cached' }) },
					{ label: 'Holder', cell: (lock) => twoLines(lock.process, lock.owner) },
					{ label: 'Held for', class: 'num', cell: (lock) => twoLines(formatDuration(lock.ageMillis), `lease ${formatDuration(lock.leaseMillis)}`) },
					{ label: 'Waiting', class: 'num', cell: (lock) => formatNumber(lock.waiting) },
					{ label: 'Actions', class: 'actions', cell: (lock) => actionButton('Revoke', () => revoke(lock), { style: 'small danger', name: `Revoke ${isMasked(lock.name) ? lock.fencingToken : lock.name}` }) },
				],
			})),
		]),
	];
}

function revoke({ name, process, fencingToken }) {
	confirmAndPerform({
		title: 'Revoke this lock?', confirm: 'Revoke', danger: true, action: () => write('DELETE', 'locks', { query: { fencingToken } }),
		body: [
			facts({ Lock: name, Holder: process, 'Fencing token': String(fencingToken) }),
			el('p', 'The holder is notified, and the next waiter gets the lock. The holder may keep working for a moment. A later holder is not affected.'),
		],
	});
}
