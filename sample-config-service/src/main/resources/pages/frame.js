// What every page shows around its content.

import { connection, send } from './connection.js';
import { draft, unstage } from './draft.js';
import { groupStatus } from './group-status.js';
import { button } from './parts.js';
import { canForAny, csrfHeader, loadSession, session } from './session.js';
import { banner, dialog, el, formatCount, formatRelative, icon, toast } from './ui.js';

export function navigation() {
	const unsaved = draft.changes.size;
	return [
		{ href: '#/', label: 'Home', icon: 'home' },
		canForAny('reader') && { href: '#/configs', label: 'Applications', icon: 'folder' },
		canForAny('reader') && { href: '#/search', label: 'Search', icon: 'search' },
		(canForAny('editor') || unsaved > 0)
			&& { href: '#/changes', label: ['Changes', unsaved > 0 && el('span.badge.info.count', unsaved)], icon: 'edit' },
		canForAny('editor') && { href: '#/import', label: 'Import', icon: 'upload' },
		canForAny('operator') && { href: '#/audit', label: 'Audit log', icon: 'history' },
		session.consoleUrl && { href: session.consoleUrl, label: 'Console', icon: 'activity', end: true },
		{ href: 'v3/api-docs', label: 'OpenAPI', icon: 'book', end: true },
	];
}

function replicaName() {
	return connection.member ? `Member ${connection.member}` : 'The replica';
}

export function status() {
	const [tone, state] = connection.unreachable ? ['danger', 'no answer'] : connection.stale ? ['warn', 'no quorum']
		: connection.live ? ['ok', 'live'] : (connection.live === false) ? ['warn', 'reconnecting'] : [];
	return [
		connection.member && el('span.replica', { class: tone, title: 'The replica that answers this page' },
			el('span.dot'), el('strong', replicaName()), state && el('span', state)),
		session?.user && el('span.user', icon('user'), el('span', session.user)),
		session?.logoutUrl && button('Sign out', null, () => signOut().catch((error) => toast(error.message, 'danger')), 'small'),
	];
}

async function signOut() {
	if (draft.changes.size > 0 && !await dialog({ title: 'Sign out?', confirm: 'Discard and sign out', danger: true,
		body: `This discards ${formatCount(draft.changes.size, 'unsaved change')}.` })) {
		return;
	}
	try {
		await loadSession();
		await send(session.logoutUrl, { method: 'POST', headers: csrfHeader() });
	}
	catch (error) {
		// The session has ended if the server asks the user to sign in
		if (error.status !== 401) {
			throw error;
		}
	}
	draft.typing.clear();
	unstage(...draft.changes.values());
	location.assign('login?logout');
}

/** What keeps the page from working, as { title, tone, details }, or undefined. */
export function trouble() {
	const kept = draft.changes.size > 0 && ' Your unsaved changes stay in this tab.';
	if (connection.unreachable) {
		const others = groupStatus?.configuration?.filter((member) => member.memberId !== groupStatus.memberId && member.consoleUrl && !member.witness) ?? [];
		return { tone: 'danger', title: `${replicaName()} does not answer.`, details: [
			connection.answeredAt && `Last update ${formatRelative(connection.answeredAt)}. `, 'This page reconnects by itself.', kept,
			others.length > 0 && el('.row', others.map(({ memberId, consoleUrl }) =>
				el('a.button.small', { href: new URL(`../${location.hash}`, consoleUrl), target: '_blank' }, `Open member ${memberId}`, icon('forward')))),
		] };
	}
	if (connection.signedOut) {
		return { tone: 'warn', title: session ? 'Your session has expired.' : 'You are not signed in.', details: [
			session && 'Sign in again in a new tab, then come back.', kept,
			el('.row', el('a.button.small', { href: 'login', target: session && '_blank' }, 'Sign in')),
		] };
	}
	return connection.stale ? { tone: 'warn', title: 'The group has no quorum.',
		details: ['This is the copy that this replica has, which may be out of date. Saving works again when enough replicas are back.', kept] } : undefined;
}

export function banners() {
	const problem = trouble();
	return [
		problem && el('div', { key: 'trouble' }, banner(problem.tone, el('strong', problem.title), ' ', problem.details)),
		session?.notice && el('p.notice', icon('info'), session.notice),
	];
}

export function draftBar() {
	return draft.changes.size > 0 && el('.draft-bar', { key: 'draft-bar' },
		el('span', el('span.dot.info'), formatCount(draft.changes.size, 'unsaved change')),
		el('a.button.primary', { href: '#/changes' }, 'Review and save', icon('forward')));
}
