// The console's entry point: the navigation, and what every page shows above its content.

import { read, settings } from './endpoint.js';
import { Feed } from './feed.js';
import { healthOf, membersOf, nameOf, witnessKeeps } from './group.js';
import backups from './pages/backups.js';
import groups from './pages/groups.js';
import indexes from './pages/indexes.js';
import locks from './pages/locks.js';
import maps from './pages/maps.js';
import members from './pages/members.js';
import migrations from './pages/migrations.js';
import outbox from './pages/outbox.js';
import overview from './pages/overview.js';
import timers from './pages/timers.js';
import upgrades from './pages/upgrades.js';
import { askFullMember, consoleLinks } from './parts.js';
import { onStatus, status } from './status.js';
import { announce, banner, el, formatNumber, formatRelative, icon, pageHeader, patch, router, shell } from './ui.js';

/**
 * A page is a function that is called when the user opens it, and returns a function that builds its content. It
 * receives { path, query, signal } of the router, and
 *   poll(path or function, { intervalMillis, query, parse }), which returns a Feed and redraws the page on each update,
 *   followStatus(), which redraws the page on each update of the status, and
 *   redraw().
 * A witness runs none of the application, so it opens only the pages that are marked "onWitness".
 * A page that is marked "partitioned" is listed only if the application has partitioned maps, and one that is marked
 * "ownGroup" then says that it leaves out the other groups.
 */
const PAGES = [
	{ section: 'Group' },
	{ href: '#/overview', label: 'Overview', icon: 'activity', open: overview, onWitness: true },
	{ href: '#/members', label: 'Members', icon: 'server', open: members, onWitness: true },
	{ href: '#/upgrades', label: 'Upgrades', icon: 'upgrade', open: upgrades, onWitness: true },
	{ href: '#/backups', label: 'Backup files', icon: 'archive', open: backups, onWitness: true },
	{ section: 'State' },
	{ href: '#/groups', label: 'Groups', icon: 'grid', open: groups, partitioned: true },
	{ href: '#/maps', label: 'Maps', icon: 'database', open: maps, ownGroup: true },
	{ href: '#/indexes', label: 'Indexes', icon: 'list', open: indexes, ownGroup: true },
	{ href: '#/migrations', label: 'Migrations', icon: 'swap', open: migrations, ownGroup: true },
	{ section: 'Work' },
	{ href: '#/locks', label: 'Locks', icon: 'lock', open: locks },
	{ href: '#/timers', label: 'Timers', icon: 'clock', open: timers, ownGroup: true },
	{ href: '#/outbox', label: 'Outbox', icon: 'send', open: outbox, ownGroup: true },
];

const NOT_FOUND = { label: 'Not found', onWitness: true, open: () => () => pageHeader('There is no such page', 'Choose one from the navigation.') };

const app = shell({ title: 'Replication console', href: '#/overview' });

let currentPage;

let announced;

function openPage({ path: [name = 'overview', ...path], query, signal }) {
	const page = PAGES.find((it) => it.href === `#/${name}`) ?? NOT_FOUND;
	let build;
	const redraw = () => {
		if (build && status.data && !signal.aborted) {
			const hadFocus = app.content.contains(document.activeElement);
			patch(app.content, hasLeft() ? retiredPage(status.data) : build(status.data));
			if (hadFocus && document.activeElement === document.body) {
				// The row that had the focus is gone
				app.content.focus({ preventScroll: true });
			}
		}
	};
	// Several feeds report in one task
	let redrawing;
	const redrawOnce = () => redrawing ??= Promise.resolve().then(() => {
		redrawing = undefined;
		redraw();
	});
	const poll = (source, { intervalMillis = 2000, ...options } = {}) => new Feed({
		load: (typeof source === 'string') ? () => read(source, { ...options, signal }) : source,
		intervalMillis, signal, onupdate: redrawOnce,
	});
	onStatus(() => hasLeft() && redrawOnce(), signal);
	currentPage = page;
	const open = (witnessKeeps(status.data) && !page.onWitness) ? unavailableOnWitness(page.label) : page.open;
	build = open({ path, query, signal, poll, redraw, followStatus: () => onStatus(redrawOnce, signal) });
	redraw();
	drawFrame();
}

function hasLeft() {
	return status.data?.status === 'retired';
}

/** Takes the place of every page, because the data of a retired replica no longer changes. */
function retiredPage(node) {
	const { sentence, explanation } = healthOf(node);
	return [
		pageHeader(sentence),
		banner('warn', node.condition && el('p', node.condition.message), explanation, consoleLinks(membersOf(node).filter((member) => !member.self))),
	];
}

function unavailableOnWitness(title) {
	return (page) => {
		page.followStatus();
		return (node) => [pageHeader(title), askFullMember(node, 'runs none of the application')];
	};
}

function drawFrame() {
	const node = status.data;
	const health = node && !status.error && healthOf(node);
	document.title = [currentPage?.label, node?.group, 'Replication console'].filter(Boolean).join(' · ');
	const partitioned = node?.groupNumber !== undefined;
	app.setNavigation([...PAGES.filter((page) => partitioned || !page.partitioned),
		settings.home && { href: settings.home, label: 'Application', icon: 'back', end: true }]);
	app.content.classList.toggle('outdated', !health);
	patch(app.status, node && [
		el('span.badge.group-name', node.group),
		el('span.answering', { title: health ? health.sentence : null },
			el('span.dot', { class: health ? health.tone : 'danger' }), el('strong', nameOf(node)),
			node.commitNumber !== undefined && [' ', el('span.num', `at op ${formatNumber(node.commitNumber)}`)]),
	]);
	patch(app.banners,
		status.error && el('div', { key: 'connection' }, connectionBanner(node, status.error)),
		health && health.tone === 'danger' && currentPage?.open !== overview && banner('danger', el('strong', `${health.sentence}. `), health.explanation),
		partitioned && currentPage?.ownGroup && el('p.notice', icon('info'),
			el('span', `This page shows only group ${node.groupNumber}. Any `, el('a', { href: '#/groups' }, 'other group'), ' has its own.')),
		settings.notice && el('p.notice', icon('info'), settings.notice));
	const message = health ? [health.sentence, node.primary && `member ${node.primary.memberId} is the primary`].filter(Boolean).join('; ')
		: [401, 403].includes(status.error?.status) ? 'You no longer have access' : 'The replica does not answer';
	if (announced && message !== announced) {
		announce(message);
	}
	announced = message;
}

function connectionBanner(node, error) {
	if (error.status === 401 || error.status === 403) {
		const signIn = error.status === 401;
		return banner('warn', el('strong', signIn ? 'You are not signed in. ' : 'Your account may not see this group. '),
			'The console has the same access rules as the Actuator endpoint.',
			el('.row', el('button.small', { onclick: () => location.reload() }, signIn ? 'Sign in' : 'Try again')));
	}
	const others = node ? membersOf(node).filter((member) => !member.self) : [];
	return banner('danger', el('strong', `${node ? nameOf(node) : 'The replica'} does not answer. `),
		node ? `Last update ${formatRelative(Math.min(status.updatedAt, Date.now() - 1000))}. ` : '', error.status ? `${error.message} ` : '',
		'This page reconnects by itself.', others.length > 0 && [' The group may still be serving:', consoleLinks(others)]);
}

if (!location.hash.slice(2)) {
	history.replaceState(null, '', `${location.href.split('#')[0]}#/overview`);
}

let started = false;

onStatus(() => {
	if (status.data && !started) {
		started = true;
		router(app, openPage);
	}
	if (!status.data) {
		patch(app.content, pageHeader('The group cannot be shown'));
	}
	drawFrame();
});
