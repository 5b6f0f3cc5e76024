import { download } from '../endpoint.js';
import { isClient, toleranceOf, witnessKeeps } from '../group.js';
import { actionButton, askFullMember, loaded, perform, readOnlyNote } from '../parts.js';
import { status } from '../status.js';
import { banner, card, codeBlock, dialog, el, emptyState, formatDuration, formatNumber, formatRelative, formatSize, formatTime, pageHeader, stats, table, time } from '../ui.js';

const DESCRIPTION = 'A backup file has the whole state. Any replica takes it while it serves.';

/** The bytes of the download that is in progress, if any. It continues when the user leaves the page. */
let receivedBytes;

export default function backups(page) {
	page.followStatus();
	if (witnessKeeps(status.data) === 'log') {
		return (node) => [pageHeader('Backup files'), askFullMember(node, 'keeps only the log')];
	}
	const feed = page.poll('backups');
	return (node) => {
		if (isClient(node)) {
			return [pageHeader('Backup files', DESCRIPTION), banner('info', 'This application is a client, and has no state to back up. Open the console of a member.')];
		}
		const hasQuorum = toleranceOf(node).serving;
		const busy = (receivedBytes !== undefined || feed.data?.running) && 'A backup file is being written. One runs at a time.';
		return [
			pageHeader('Backup files', DESCRIPTION,
				actionButton('Download stale backup file', confirmStale, { style: hasQuorum ? '' : 'primary', refusal: busy }),
				actionButton('Download backup file', () => save(), { style: hasQuorum ? 'primary' : '', iconName: 'download',
					refusal: busy || (!hasQuorum && 'This needs a quorum. Download a stale backup file instead.') })),
			readOnlyNote(),
			!hasQuorum && banner('info', 'Without a quorum, you can still save what this replica has as a stale backup file, and restore it into a new group.'),
			busy && banner('info', 'A backup file is being written. ', receivedBytes > 0 && `${formatSize(receivedBytes)} received.`),
			loaded(feed, scheduled),
			restoreCard(),
		];
	};
}

function scheduled({ schedule, last, lastFailure, files, restoredFrom }) {
	const failing = lastFailure && !(Date.parse(last?.time) > Date.parse(lastFailure.time));
	return [
		failing && banner('danger', el('strong', 'The last backup file could not be written'), ' at ', time(lastFailure.time), '. ', lastFailure.message),
		restoredFrom && banner('info', `This group was restored from a backup file of ${formatTime(restoredFrom.time)}, at op ${formatNumber(restoredFrom.opNumber)}.`),
		schedule && stats(
			{ label: 'Last backup file', value: last ? formatRelative(last.time) : 'None yet', detail: last && `at op ${formatNumber(last.opNumber)}`, tone: failing && 'danger' },
			last && { label: 'Size', value: formatSize(last.sizeBytes), detail: last.durationMillis !== undefined && `took ${formatDuration(last.durationMillis)}` },
			{ label: 'Schedule', value: `Every ${formatDuration(schedule.intervalSeconds * 1000)}`, detail: `keeps the newest ${schedule.retain}` }),
		card({ title: 'Scheduled backup files', description: schedule && ['In ', el('code', schedule.directory), ' on this replica\'s machine'] }, table({
			caption: 'Backup files', rows: files, key: (file) => file.name,
			empty: schedule ? emptyState('archive', 'No backup file yet', 'The first one appears here when it is due.')
				: emptyState('archive', 'This replica has no schedule', ['Set ', el('code', 'vr.backup.directory'), ' to write backup files regularly and keep the newest ones.']),
			columns: [
				{ label: 'File', cell: (file) => el('code', file.name) },
				{ label: 'Taken', cell: (file) => time(file.time) },
				{ label: 'Op-number', class: 'num', cell: (file) => formatNumber(file.opNumber) },
				{ label: 'Size', class: 'num', cell: (file) => formatSize(file.sizeBytes) },
			],
		})),
	];
}

function restoreCard() {
	return card({ title: 'How to restore', description: 'A restore forms a new group, of any size. It never changes a group that is running.' },
		el('ol.card-body.instructions',
			el('li', 'Stop all replicas of the old group, and copy the file to each member of the new one.'),
			el('li', 'Start every member with an empty storage directory and the same file:', codeBlock('java -jar app.jar \\\n  --vr.bootstrap-date=$(date +%F) \\\n  --vr.restore.from=/path/to/backup')),
			el('li', 'When the group serves, remove ', el('code', 'vr.restore.from'), '. Otherwise a group that loses its state may return to this file.'),
			el('li', 'Expect timers to run again and events to be delivered again if they were pending in the file. Locks are not restored.')));
}

async function confirmStale() {
	const confirmed = await dialog({
		title: 'Download a stale backup file?', confirm: 'Download',
		body: 'A stale backup file has what this replica has applied. It needs no quorum, but it may lack commands that the group has acknowledged.',
	});
	if (confirmed) {
		save('stale');
	}
}

function save(consistency) {
	return perform(async () => {
		receivedBytes = 0;
		try {
			const file = await download('backup', { query: { consistency }, onprogress: (bytes) => receivedBytes = bytes });
			const href = URL.createObjectURL(file);
			el('a', { href, download: file.name }).click();
			setTimeout(() => URL.revokeObjectURL(href), 60_000);
			return { message: `Downloaded ${file.name} (${formatSize(file.size)})` };
		}
		catch (error) {
			throw new Error(`No backup file was saved. ${error.message}`, { cause: error });
		}
		finally {
			receivedBytes = undefined;
		}
	});
}
