// The first page: what this is, how the group is doing, and what to try.

import { read, url } from '../api.js';
import { connection } from '../connection.js';
import { addEntry } from '../editor.js';
import { redraw } from '../events.js';
import { groupStatus, loadGroupStatus } from '../group-status.js';
import { healthOf } from '../group.js';
import { load } from '../load.js';
import { button, sourceLink, sourceName } from '../parts.js';
import { canForAny, session } from '../session.js';
import { banner, card, codeBlock, el, emptyState, formatCount, icon } from '../ui.js';

const POLL_MILLIS = 2000;

const RECENT_SOURCES = 5;

export default function home({ signal }) {
	const catalog = canForAny('reader') ? load(signal, () => read(url('configs'), signal)) : {};
	let statusKnown = Boolean(groupStatus);
	const poll = async () => {
		if (!document.hidden) {
			statusKnown = Boolean(await loadGroupStatus());
			redraw();
		}
		setTimeout(() => signal.aborted || poll(), POLL_MILLIS);
	};
	poll();
	return () => {
		const recent = catalog.data?.sources.toSorted((one, other) => other.revision - one.revision);
		return [
			el('.hero', el('h1', 'Configuration service'),
				el('p', 'A replicated store for the configuration of Spring applications. It takes the place of a Spring Cloud Config Server, its Git repository and its message broker.'),
				statusKnown && !connection.unreachable && health(healthOf(groupStatus))),
			!canForAny('reader') && banner('info', 'Your account has no role for any application. Ask an administrator of this service.'),
			el('.tiles', tiles()),
			el('.home-cards', { key: 'cards' }, recent && recentSources(recent), connect(recent?.find((source) => source.application !== 'application'))),
		];
	};
}

function health({ tone, sentence, explanation }) {
	return el('p.health', el('span.badge', { class: tone }, icon(tone), sentence), el('span.small', explanation));
}

function tiles() {
	const tile = (href, iconName, title, text) => el('a.card.tile', { href }, icon(iconName), el('strong', title), el('span.muted', text));
	return [
		canForAny('reader') && (canForAny('editor')
			? tile('#/configs', 'edit', 'Change a value', 'Stage edits, check the diff, and save them as one revision that you can undo.')
			: tile('#/configs', 'folder', 'Browse the configuration', 'See every value with its history, and which source wins.')),
		canForAny('editor') && tile('#/import', 'upload', 'Import your files', 'Bring properties, YAML, JSON or a whole Config Server directory, after a dry run.'),
		session.consoleUrl && tile(session.consoleUrl, 'activity', 'Open the console', 'See the replicas live, and watch the group carry on when one of them fails.'),
	];
}

function recentSources(sources) {
	if (sources.length === 0) {
		return card({ title: 'Recently changed' }, nothingYet());
	}
	const applications = new Set(sources.map((source) => source.application)).size;
	return card({ title: 'Recently changed', footer: el('a', { href: '#/configs' }, `Browse ${formatCount(applications, 'application')}`) },
		el('.link-list', sources.slice(0, RECENT_SOURCES).map((source) => el('a', { key: sourceName(source), href: sourceLink(source) },
			icon('file'), el('span', sourceName(source)), el('span.muted.small.nowrap', `Revision ${source.revision}`)))));
}

export function nothingYet() {
	return canForAny('editor')
		? emptyState('folder', 'No configuration yet', 'Add the first key, or import the files that you already have.',
			el('.row', button('Add a key', 'plus', () => addEntry(), 'primary'), el('a.button', { href: '#/import' }, icon('upload'), 'Import files')))
		: emptyState('folder', 'No configuration yet', 'The applications that you may read appear here once they have keys.');
}

function connect({ application = 'shop', profile = 'default' } = {}) {
	const server = new URL('config-server', location.origin + location.pathname);
	return card({ title: 'Connect a Spring application', footer: el('a', { href: 'v3/api-docs' }, 'OpenAPI document of the REST API') }, el('.card-body.stack.tight',
		el('p', 'Add ', el('code', 'spring-cloud-starter-config'), ' and these properties:'),
		codeBlock([`spring.application.name=${application}`, `spring.config.import=configserver:${server}`,
			...session.user ? ['spring.cloud.config.username=${CONFIG_USER}', 'spring.cloud.config.password=${CONFIG_PASSWORD}'] : []].join('\n')),
		el('p', 'To see what it receives:'),
		codeBlock(`curl ${session.user ? '-u "$CONFIG_USER" ' : ''}${server}/${encodeURIComponent(application)}/${encodeURIComponent(profile)}`)));
}
