// Parts that several pages have in common.

import { READ_ONLY, settings } from './endpoint.js';
import { refreshFeeds } from './feed.js';
import { membersOf } from './group.js';
import { status } from './status.js';
import { badge, banner, dialog, el, icon, link, toast } from './ui.js';

/** What the endpoint sends in place of the application's data. */
const MASK = '******';

const PREVIEW_LENGTH = 120;

/** Builds content from a feed's data, below an explanation if its latest request failed. */
export function loaded(feed, build) {
	// A replica that does not answer at all is explained above the page
	const error = status.error ? null : feed.error;
	return [
		error && banner((error.status === 503) ? 'warn' : 'danger',
			error.status === 503 && el('strong', 'The group cannot answer at the moment. '), error.message,
			feed.data && el('p.muted', 'What follows is the last answer.')),
		feed.data ? build(feed.data) : !feed.error && el('p.muted.loading', 'Loading…'),
	];
}

const busyButtons = new WeakSet();

/**
 * A button for a write operation. If "refusal" is set or the endpoint is read-only, it says why it does nothing. It
 * ignores clicks until the promise that onclick() returns has settled.
 * @param {string} label
 * @param {() => unknown} onclick
 * @param {{ style?: string, name?: string, iconName?: string, refusal?: string }} [options]
 */
export function actionButton(label, onclick, { style = 'small', name, iconName, refusal } = {}) {
	const reason = settings.writable ? refusal : READ_ONLY;
	const act = ({ currentTarget: button }) => {
		if (!busyButtons.has(button)) {
			busyButtons.add(button);
			Promise.try(onclick).finally(() => busyButtons.delete(button));
		}
	};
	return el('button', { type: 'button', class: style, title: reason, 'aria-label': name, 'aria-disabled': reason ? true : null,
		onclick: reason ? () => toast(reason, 'info') : act }, iconName && icon(iconName), label);
}

export function readOnlyNote() {
	return !settings.writable && el('p.notice', icon('lock'), el('span', 'The endpoint is read-only. To allow changes, set ',
		el('code', 'management.endpoint.vr.access=unrestricted'), '.'));
}

/** Runs a write operation, and shows its failure or "success": by default the endpoint's message, and nothing if null. */
export async function perform(operation, success) {
	try {
		await complete(operation, success);
	}
	catch (error) {
		toast(error.message, 'danger');
	}
}

/** Like perform(), but asks first. Takes the options of dialog(), and "success". */
export function confirmAndPerform({ action, success, ...options }) {
	return dialog({ ...options, action: (form) => complete(() => action(form), success) });
}

async function complete(operation, success) {
	try {
		const answer = await operation();
		if (success !== null) {
			toast(success ?? answer.message);
		}
	}
	finally {
		refreshFeeds();
	}
}

/** Two lines in a cell. */
export function twoLines(first, second) {
	return [el('div', first), second && el('.muted.small', second)];
}

export function memberName(member) {
	const name = `${member.standby ? 'Standby' : 'Member'} ${member.memberId}`;
	return twoLines([
		(member.consoleUrl && !member.self) ? el('a.plain', { href: member.consoleUrl + location.hash, title: 'Open its console' }, name) : el('span.name', name),
		member.self && el('span.muted.small', ' · this one'),
	], [member.address, member.witness && el('div', `Witness, keeps ${(member.witness.keep === 'log') ? 'only the log' : 'the state'}`)]);
}

export function releaseOf({ build, witness }) {
	return build?.release ?? el('span.muted', witness ? 'None' : 'Unknown');
}

/** Buttons that open the current page at other members. */
export function consoleLinks(members) {
	return el('.row', members.map(({ memberId, address, consoleUrl }) => consoleUrl
		? el('a.button.small', { href: consoleUrl + location.hash }, `Open member ${memberId}`, icon('forward'))
		: el('span.badge', `Member ${memberId} at ${address}`)));
}

/** What a witness shows in place of a page that it cannot serve. */
export function askFullMember(node, reason) {
	const full = membersOf(node).filter((member) => !member.witness && !member.self);
	const available = full.filter((member) => member.available);
	return banner('info', el('strong', `This member is a witness, and ${reason}. `), 'Open this page at a full member.',
		consoleLinks((available.length > 0) ? available : full));
}

export function stateBadge({ label, tone }) {
	return badge([el('span.dot'), label], tone);
}

export function progressBar(fraction, name, failed) {
	const tone = failed ? 'danger' : (fraction === 1) ? 'ok' : 'info';
	return el('.meter', el('progress', { class: tone, max: 1, 'aria-label': name, value: fraction }), el('span.num.muted.small', `${Math.floor(fraction * 100)}%`));
}

export function isMasked(value) {
	return value === MASK;
}

export function maskNote() {
	return banner('info', 'Keys, values, lock names and failure messages are the application\'s data, so the endpoint masks them. To see them, set ',
		el('code', 'management.endpoint.vr.show-values'), ' to ', el('code', 'when-authorized'), ' or ', el('code', 'always'), '.');
}

/** A value of the application. A long one is cut off, and opens in a dialog. */
export function valuePreview(value, title = 'Value') {
	if (isMasked(value)) {
		return el('span.muted', 'Masked');
	}
	const text = JSON.stringify(value ?? null);
	const showAll = () => dialog({ title, wide: true, body: el('pre', JSON.stringify(value, null, 2)) });
	return (text.length <= PREVIEW_LENGTH) ? el('code', text)
		: [el('code', `${text.slice(0, PREVIEW_LENGTH)}… `), el('button.small.quiet', { onclick: showAll }, 'Show all')];
}

/**
 * The footer of a list that has several pages, or nothing if there is only one. A position leads only forwards, so the
 * link to a page also holds the positions of the pages before it.
 */
export function pager(path, query, next) {
	const earlier = query.getAll('earlier');
	const pageAt = (from, before) => {
		const parameters = [...query].filter(([name]) => name !== 'from' && name !== 'earlier');
		const position = from ? [['from', from], ...before.map((each) => ['earlier', each])] : [];
		return `${link(path)}?${new URLSearchParams([...parameters, ...position])}`.replace(/\?$/, '');
	};
	return (query.has('from') || next !== undefined) && [
		el('span.row', query.has('from') && el('a.button.small', { href: pageAt() }, 'First page'),
			earlier.length > 0 && el('a.button.small', { href: pageAt(earlier.at(-1), earlier.slice(0, -1)) }, icon('back'), 'Previous page')),
		el('span', next !== undefined && el('a.button.small', { href: pageAt(next, [...earlier, query.get('from') ?? '']) }, 'Next page', icon('forward'))),
	];
}
