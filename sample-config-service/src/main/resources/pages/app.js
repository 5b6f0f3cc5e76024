// The entry point: loads the session, and opens the page that the URL names.
//
// A page is a function that receives { path, query, signal } of the router, and returns a function that builds its
// content. That one is called again after every redraw(), and only what differs is changed in the document.

import { restoreDraft } from './draft.js';
import { onRedraw, redraw } from './events.js';
import { banners, draftBar, navigation, status, trouble } from './frame.js';
import { loadGroupStatus } from './group-status.js';
import applications from './pages/applications.js';
import audit from './pages/audit.js';
import changes from './pages/changes.js';
import entry from './pages/entry.js';
import home from './pages/home.js';
import importFile from './pages/import.js';
import search from './pages/search.js';
import source from './pages/source.js';
import { can, canForAny, loadSession, session } from './session.js';
import { announce, banner, pageHeader, patch, router, shell } from './ui.js';
import { watch } from './watch.js';

const TITLE = 'Configuration service';

const RETRY_MILLIS = 2000;

/** Keeps relative times true. */
const REDRAW_MILLIS = 15_000;

const app = shell({ title: TITLE });

let page;

let build;

let announced;

function pageAt([name = '', ...names]) {
	const [role, found] = new Map([
		['', [null, home]],
		['configs', ['reader', [applications, undefined, source, entry][names.length]]],
		['search', ['reader', search]],
		['changes', [null, changes]],
		['import', ['editor', importFile]],
		['audit', ['operator', audit]],
	]).get(name) ?? [];
	if (role && !((names.length > 0) ? can(role, names[0]) : canForAny(role))) {
		return () => () => pageHeader('You may not see this page', `It needs the role "${role}". Ask an administrator of this service.`);
	}
	return found ?? (() => () => pageHeader('There is no such page', 'Choose one from the navigation.'));
}

function draw() {
	patch(app.status, status());
	patch(app.banners, banners());
	if (trouble()?.title !== announced) {
		announced = trouble()?.title;
		announce(announced ?? 'The service answers again.');
	}
	if (build) {
		const hadFocus = app.content.contains(document.activeElement);
		app.setNavigation(navigation());
		patch(app.content, build(), page !== changes && draftBar());
		if (hadFocus && document.activeElement === document.body) {
			// What had the focus is gone
			app.content.focus({ preventScroll: true });
		}
		document.title = [...new Set([app.content.querySelector('h1')?.textContent, TITLE])].filter(Boolean).join(' · ');
	}
}

onRedraw(draw);
while (!session) {
	await loadSession().catch((error) => {
		patch(app.content, pageHeader(TITLE), !trouble() && banner('danger', error.message));
		return new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
	});
}
restoreDraft();
router(app, (route) => {
	route.signal.addEventListener('abort', () => build = undefined);
	page = pageAt(route.path);
	build = page(route);
	draw();
});
watch();
setInterval(redraw, REDRAW_MILLIS);
// The links to the other replicas must be known before this one fails
loadGroupStatus();
