/*
 * The building blocks of the console's pages. An application's own pages may use them, together with theme.css.
 * Nothing here parses markup: a string always becomes text. It works under "default-src 'self'".
 *
 *   import { shell, router, request, patch, pageHeader, card, table } from './ui.js';
 *
 *   const app = shell({ title: 'Shop', navigation: [{ label: 'Orders', href: '#/orders', icon: 'inbox' }] });
 *   router(app, async ({ path, query, signal }) => {         // "#/orders/7?all=1" has the path ['orders', '7']
 *       const orders = await request('/api/orders', { signal });
 *       patch(app.content, pageHeader('Orders'), card({}, table({
 *           caption: 'Orders', rows: orders, key: (order) => order.id,
 *           columns: [{ label: 'Customer', cell: (order) => order.customer }],
 *       })));
 *   });
 *
 * To show new data, build the elements again and patch() them in. Only what differs changes, so the focus, the
 * selection and what the user has typed stay.
 */

// Elements

const listeners = new WeakMap();

/**
 * Creates an element: el('a.button.primary', { href, onclick }, 'Text', child). The attributes are optional. Those
 * that are null, undefined or false are left out (except that aria-* can be false), and so are such children.
 * "key" identifies an element among its siblings for patch().
 */
export function el(selector, ...content) {
	return build((tag) => document.createElement(tag), selector, content);
}

/** Creates an SVG element, like el(). */
export function svg(selector, ...content) {
	return build((tag) => document.createElementNS('http://www.w3.org/2000/svg', tag), selector, content);
}

function build(create, selector, content) {
	const [tag, ...classes] = selector.split('.');
	const element = create(tag || 'div');
	const { class: moreClasses, key, value, ...attributes } = (content[0]?.constructor === Object) ? content.shift() : {};
	const className = [...classes, moreClasses].filter(Boolean).join(' ');
	const handlers = {};
	for (const [name, setting] of Object.entries({ class: className || null, 'data-key': key, ...attributes })) {
		if (name.startsWith('on')) {
			handlers[name] = setting || null;
		}
		else if (name.startsWith('aria-') ? setting != null : isPresent(setting)) {
			element.setAttribute(name, (setting === true && !name.startsWith('aria-')) ? '' : setting);
		}
	}
	if (element instanceof HTMLAnchorElement && !['http:', 'https:', 'blob:'].includes(element.protocol)) {
		element.removeAttribute('href');
	}
	listen(element, handlers);
	element.append(...nodes(content));
	if (value != null) {
		element.value = value;
	}
	return element;
}

function listen(element, handlers) {
	Object.keys(listeners.get(element) ?? {}).forEach((name) => element[name] = null);
	listeners.set(element, handlers);
	Object.assign(element, handlers);
}

function isPresent(value) {
	return value != null && value !== false;
}

function nodes(content) {
	return content.flat(Infinity)
		.filter((child) => isPresent(child) && child !== '')
		.map((child) => (child instanceof Node) ? child : document.createTextNode(child));
}

/**
 * Makes the children of parent look like the given new elements, and keeps the existing ones where it can. It leaves
 * the values of form controls alone, and also the inside of an element that has the attribute "data-keep". An event
 * handler can end up on a kept element, so it should use event.currentTarget and not the element it was created with.
 */
export function patch(parent, ...content) {
	const identity = (node) => `${node.nodeName} ${node.dataset?.key ?? ''}`;
	const unused = Map.groupBy(parent.childNodes, identity);
	const children = nodes(content).map((next) => update(unused.get(identity(next))?.shift(), next));
	[...unused.values()].flat().forEach((node) => node.remove());
	const focused = document.activeElement;
	children.forEach((child, index) => {
		if (parent.childNodes[index] !== child) {
			parent.insertBefore(child, parent.childNodes[index] ?? null);
		}
	});
	if (focused !== document.activeElement && focused?.isConnected) {
		focused.focus({ preventScroll: true });
	}
}

function update(node, next) {
	if (!node || node === next) {
		return next;
	}
	if (node instanceof Text) {
		if (node.data !== next.data) {
			node.data = next.data;
		}
	}
	else if (!(node.hasAttribute('data-keep') && next.hasAttribute('data-keep'))) {
		node.getAttributeNames()
			.filter((name) => !next.hasAttribute(name) && name !== 'open')
			.forEach((name) => node.removeAttribute(name));
		[...next.attributes].filter(({ name, value }) => node.getAttribute(name) !== value)
			.forEach(({ name, value }) => node.setAttribute(name, value));
		listen(node, listeners.get(next) ?? {});
		patch(node, [...next.childNodes]);
	}
	return node;
}

// Components. A tone is 'ok', 'warn', 'danger', 'info', or undefined for neutral.

const CIRCLE = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18z';

const ICONS = {
	activity: 'M3 12h4l3-8 4 16 3-8h4',
	archive: 'M3 4h18v5H3zM5 9v11h14V9M10 13h4',
	back: 'M19 12H5m6-6-6 6 6 6',
	bolt: 'M13 3 5 14h6l-1 7 8-11h-6z',
	book: 'M5 19V5a2 2 0 0 1 2-2h12v14H7a2 2 0 0 0 0 4h12',
	check: 'm5 12.5 4.5 4.5L19 7.5',
	clock: `${CIRCLE}M12 7v5l3 2`,
	close: 'm6 6 12 12M18 6 6 18',
	copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
	danger: `${CIRCLE}M9 9l6 6m0-6-6 6`,
	database: 'M4 6c0-4 16-4 16 0s-16 4-16 0v12c0 4 16 4 16 0V6M4 12c0 4 16 4 16 0',
	download: 'M12 4v11m-5-5 5 5 5-5M4 20h16',
	edit: 'm4 20 1-5L16 4l4 4L9 19zM13.5 6.5l4 4',
	eye: 'M2 12c5-9 15-9 20 0-5 9-15 9-20 0zM12 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5z',
	file: 'M14 3H5v18h14V8zM14 3v5h5M9 13h6m-6 4h6',
	folder: 'M3 5h6l2 3h10v11H3z',
	forward: 'M5 12h14m-6-6 6 6-6 6',
	grid: 'M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z',
	history: 'M3.5 9A9 9 0 1 1 3 12M3 4v5h5M12 8v4l3 2',
	home: 'm4 10 8-7 8 7v10h-5v-6H9v6H4z',
	inbox: 'M3 13 6 5h12l3 8v6H3zM3 13h5l1 3h6l1-3h5',
	info: `${CIRCLE}M12 11v5m0-8v.1`,
	key: 'M8 11a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM11.5 12.5 20 4m-3 3 3 3',
	list: 'M9 6h11M9 12h11M9 18h11M4 6h.1M4 12h.1M4 18h.1',
	lock: 'M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4',
	moon: 'M20 14.5A8.5 8.5 0 1 1 9.5 4 7 7 0 0 0 20 14.5z',
	ok: `${CIRCLE}M8 12.5l3 3 5-6`,
	play: 'm7 4 13 8-13 8z',
	plus: 'M12 5v14M5 12h14',
	refresh: 'M20.5 9A9 9 0 1 0 21 12M21 4v5h-5',
	search: 'M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM16 16l5 5',
	send: 'M21 3 3 10l7 4 4 7zM21 3 10 14',
	server: 'M3 4h18v7H3zM3 13h18v7H3zM7 7.5h.1M7 16.5h.1',
	stop: 'M6 6h12v12H6z',
	sun: 'M12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM12 2v2m0 16v2M2 12h2m16 0h2M5 5l1.4 1.4m11.2 11.2L19 19M5 19l1.4-1.4M17.6 6.4 19 5',
	swap: 'M4 8h16m-4-4 4 4-4 4M20 16H4m4-4-4 4 4 4',
	trash: 'M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13',
	undo: 'M9 14 4 9l5-5M4 9h10a5.5 5.5 0 0 1 0 11h-3',
	upgrade: `${CIRCLE}M12 16V8m-4 4 4-4 4 4`,
	upload: 'M12 15V4M7 9l5-5 5 5M4 20h16',
	user: 'M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM4 21c1-7 15-7 16 0',
	warn: 'M12 3.5 2.5 20h19zM12 10v4m0 3v.1',
};

/** A decorative icon; see ICONS for the names. */
export function icon(name) {
	return svg('svg.icon', { viewBox: '0 0 24 24', 'aria-hidden': true }, svg('path', { d: ICONS[name] }));
}

export function badge(text, tone) {
	return el('span.badge', { class: tone }, text);
}

export function banner(tone, ...content) {
	return el('.banner', { key: 'banner', class: tone }, icon(tone ?? 'info'), el('div', content));
}

/** The heading of a page, with a sentence below it and buttons beside it. */
export function pageHeader(title, description, ...actions) {
	return el('.page-header', { key: 'page-header' },
		el('div', el('h1', title), description && el('p', description)), el('.row', actions));
}

/**
 * A card. A table or an empty state goes in as it is; wrap other content in el('.card-body').
 * @param {Record<string, any>} options
 */
export function card({ title, description, actions, footer, key = title }, ...content) {
	return el('section.card', { key },
		title && el('header', el('div', el('h2', title), description && el('p', description)), actions && el('.row', actions)),
		content, footer && el('footer', footer));
}

/** Key figures: stats({ label, value, detail, tone }, ...). */
export function stats(...items) {
	return el('dl.stats', items.filter(Boolean).map(({ label, value, detail, tone }) =>
		el('.stat', { class: tone }, el('dt', label), el('dd', value), detail && el('dd', detail))));
}

/** Names and values: facts({ Author: 'Ada' }). Names without a value are left out. */
export function facts(values) {
	return el('dl.facts', Object.entries(values).filter(([, value]) => isPresent(value))
		.map(([name, value]) => [el('dt', name), el('dd', value)]));
}

export function emptyState(iconName, title, text, ...actions) {
	return el('.empty', icon(iconName), el('strong', title), text && el('p', text), actions);
}

/**
 * A table, or "empty" if there are no rows. A column is { label, cell: (row) => content, class }, where the class
 * 'num' is for numbers and 'actions' for buttons. With key: (row) => id, patch() changes cells and keeps rows.
 */
export function table({ caption, columns, rows, key, empty }) {
	const shown = columns.filter(Boolean);
	if (rows.length === 0 && empty) {
		return empty;
	}
	return el('table.table', { 'aria-label': caption },
		el('thead', el('tr', shown.map((column) => el('th', { scope: 'col', class: column.class },
			(column.class === 'actions') ? el('span.sr-only', column.label) : column.label)))),
		el('tbody', rows.map((row) => el('tr', { key: key?.(row) }, shown.map((column) =>
			el('td', { class: column.class, 'data-label': column.label }, el('div', column.cell(row))))))));
}

let lastId = 0;

/** A form control with its label: field('Key', el('input', { name: 'key' }), 'A hint'). */
export function field(label, control, hint) {
	control.id ||= `field-${++lastId}`;
	if (hint) {
		control.setAttribute('aria-describedby', `${control.id}-hint`);
	}
	return el('.field', el('label', { for: control.id }, label), control, hint && el('p.hint', { id: `${control.id}-hint` }, hint));
}

/** Text to copy, such as a command line. Browsers offer the clipboard only over HTTPS and on loopback. */
export function codeBlock(text) {
	const copy = (event) => {
		const button = event.currentTarget;
		navigator.clipboard.writeText(text).then(() => patch(button, icon('check')), (error) => toast(error.message, 'danger'));
	};
	return el('.code-block', el('pre', text), navigator.clipboard
		&& el('button.quiet.small', { type: 'button', 'aria-label': 'Copy', title: 'Copy', onclick: copy }, icon('copy')));
}

// Shell and routing

const THEME_KEY = 'vr-theme';

/**
 * Fills <body> with the header, the navigation and the main area, and returns the places to patch(): "status" in the
 * header, "banners" above every page, and "content". An item of the navigation is { label, href, icon, end } or
 * { section }; "end" moves it to the bottom. setNavigation(items) replaces them. Changing the theme fires
 * "themechange" on the window. A double click on a button or a link counts as one click.
 */
export function shell({ title, href = '#/', navigation = [] }) {
	const status = el('.shell-status');
	const banners = el('.stack.tight');
	const content = el('.stack', { tabindex: -1 });
	const nav = el('nav.shell-nav', { 'aria-label': 'Pages' });
	const setNavigation = (items = navigation) => {
		navigation = items.filter(Boolean);
		const here = `${location.hash.split('?')[0] || '#'}/`;
		const current = navigation.filter((item) => here.startsWith(item.href?.replace(/\/?$/, '/')))
			.sort((a, b) => b.href.length - a.href.length)[0];
		const moved = nav.querySelector('[aria-current]')?.dataset.key !== current?.href;
		patch(nav, navigation.map((item) => item.section ? el('.section', item.section)
			: el('a', { key: item.href, href: item.href, class: item.end && 'end', 'aria-current': (item === current) ? 'page' : null },
				item.icon && icon(item.icon), item.label)));
		if (moved) {
			// On a phone, the navigation scrolls sideways
			nav.scrollLeft = nav.querySelector('[aria-current]')?.offsetLeft - nav.clientWidth / 3;
		}
	};
	document.body.prepend(el('.shell',
		el('header.shell-header',
			el('button.skip-link', { onclick: () => content.focus() }, 'Skip to content'),
			el('a.brand', { href }, brandMark(), title), status, themeToggle()),
		nav, el('main.shell-main.stack', banners, content)));
	setNavigation();
	liveRegion();
	ignoreSecondClicks();
	return { status, banners, content, setNavigation };
}

/** By the second click of a double click, another row or a dialog may be under the pointer. */
function ignoreSecondClicks() {
	let onControl = false;
	addEventListener('click', (event) => {
		if (event.detail <= 1) {
			onControl = event.target.closest('button, a') !== null;
		}
		else if (onControl) {
			event.preventDefault();
			event.stopPropagation();
		}
	}, { capture: true });
}

function brandMark() {
	return svg('svg.brand-mark', { viewBox: '0 0 26 26', 'aria-hidden': true },
		svg('rect', { width: 26, height: 26, rx: 7 }), svg('path', { d: 'M7.5 9h11L13 18.5z' }),
		[[7.5, 9, 2.2], [18.5, 9, 2.2], [13, 18, 3]].map(([cx, cy, r]) => svg('circle', { cx, cy, r })));
}

function themeToggle() {
	const system = matchMedia('(prefers-color-scheme: dark)');
	const root = document.documentElement;
	const systemTheme = () => system.matches ? 'dark' : 'light';
	const otherTheme = () => ((root.dataset.theme ?? systemTheme()) === 'dark') ? 'light' : 'dark';
	const button = el('button.quiet.small', { onclick: () => choose(otherTheme()) });
	const show = () => {
		button.ariaLabel = button.title = `Switch to the ${otherTheme()} theme`;
		patch(button, icon((otherTheme() === 'dark') ? 'moon' : 'sun'));
		dispatchEvent(new Event('themechange'));
	};
	const choose = (theme) => {
		// Choosing what the system prefers means following the system again
		if (theme === systemTheme()) {
			delete root.dataset.theme;
			storage()?.removeItem(THEME_KEY);
		}
		else {
			root.dataset.theme = theme;
			storage()?.setItem(THEME_KEY, theme);
		}
		show();
	};
	system.addEventListener('change', show);
	choose(storage()?.getItem(THEME_KEY) ?? systemTheme());
	return button;
}

function storage() {
	try {
		return localStorage;
	}
	catch {
		return null; // The user has blocked site data, so the choice lasts until the next reload
	}
}

/**
 * Calls show({ path, query, signal }) now and whenever the part of the URL after "#" changes. The content is emptied
 * first, and the signal is aborted when the user leaves the page. An error of show() is displayed. Returns a function
 * that shows the current page again.
 */
export function router(app, show) {
	let leaving;
	const route = async (event) => {
		leaving?.abort();
		const { signal } = leaving = new AbortController();
		const [, path, query] = location.hash.match(/^#?\/?([^?]*)\??(.*)$/);
		document.querySelectorAll('dialog[open]').forEach((open) => open.close());
		app.content.replaceChildren();
		app.setNavigation();
		if (event) {
			scrollTo(0, 0);
			app.content.focus({ preventScroll: true });
		}
		try {
			await show({ path: path ? path.split('/').map(decodeURIComponent) : [], query: new URLSearchParams(query), signal });
		}
		catch (error) {
			if (!signal.aborted) {
				patch(app.content, pageHeader('This page cannot be shown'), banner('danger', error.message));
				if (!(error instanceof RequestError || error instanceof URIError)) {
					reportError(error);
				}
			}
		}
	};
	addEventListener('hashchange', route);
	route();
	return () => route();
}

/** The link to a page: link(['maps', name], { after: key }). Parameters without a value are left out. */
export function link(path, query = {}) {
	const parameters = String(new URLSearchParams(Object.entries(query).filter(([, value]) => isPresent(value))));
	return `#/${path.map(encodeURIComponent).join('/')}${parameters && '?'}${parameters}`;
}

// Dialogs and messages

/**
 * Opens a modal form and returns a promise of the result of action(formData), or of undefined if the user cancels.
 * While the action runs the dialog stays open, and if it fails the dialog shows why and keeps what was typed.
 * Options: title, body, confirm (the button's label; none for a dialog that only informs), cancel, danger, wide,
 * typeToConfirm (a text that the user has to type), action (by default, the result is true), and oncancel (called for
 * the cancel button, but not if the dialog closes otherwise).
 * @param {Record<string, any>} options
 */
export function dialog({ title, body, confirm, cancel = confirm ? 'Cancel' : 'Close', danger, wide, typeToConfirm, action = () => true, oncancel }) {
	const id = `dialog-${++lastId}`;
	const problem = el('.stack', { role: 'alert' });
	const submit = confirm && el('button.primary', { class: danger && 'danger' }, confirm);
	const checkTyped = ({ target }) => target.setCustomValidity((target.value === typeToConfirm) ? '' : `Type ${typeToConfirm}`);
	let result;
	const onsubmit = async (event) => {
		event.preventDefault();
		if (!submit || submit.ariaDisabled) {
			return;
		}
		submit.ariaDisabled = 'true';
		patch(problem);
		try {
			result = await action(new FormData(event.target)) ?? true;
			element.close();
		}
		catch (error) {
			if (element.open) {
				patch(problem, banner('danger', error.message));
			}
			else {
				toast(error.message, 'danger');
			}
		}
		submit.ariaDisabled = null;
	};
	const dismiss = () => {
		oncancel?.();
		element.close();
	};
	const element = el('dialog', { class: wide && 'wide', 'aria-labelledby': id }, el('form', { onsubmit },
		el('.dialog-body.stack', el('h2', { id }, title), (typeof body === 'string') ? el('p', body) : body,
			typeToConfirm && field(['Type ', el('strong', typeToConfirm), ' to confirm'],
				el('input', { required: true, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', oninput: checkTyped })),
			problem),
		el('.dialog-actions', el('button', { type: 'button', onclick: dismiss }, cancel), submit)));
	document.body.append(element);
	element.showModal();
	element.querySelector('[autofocus], input:not([readonly]), select, textarea:not([readonly])')?.focus();
	return new Promise((resolve) => element.addEventListener('close', () => {
		element.remove();
		if (document.activeElement === document.body) {
			// The control that opened the dialog is gone, so the browser could not return the focus to it
			document.querySelector('main > [tabindex]')?.focus({ preventScroll: true });
		}
		resolve(result);
	}));
}

function liveRegion() {
	return document.querySelector('.toasts') ?? document.body.appendChild(el('.toasts', { role: 'log', 'aria-live': 'polite' }));
}

/** Tells a screen reader about a change. Call it once per change, not on every update. */
export function announce(text) {
	const message = liveRegion().appendChild(el('.sr-only', text));
	setTimeout(() => message.remove(), 5000);
}

/** Shows and announces the outcome of an action. A failure (tone 'danger') stays until it is dismissed. */
export function toast(text, tone = 'ok') {
	const message = el('.toast', { class: tone }, icon(tone), el('div', text),
		el('button.quiet.small', { 'aria-label': 'Dismiss', onclick: () => message.remove() }, icon('close')));
	liveRegion().append(message);
	[...liveRegion().querySelectorAll('.toast')].slice(0, -3).forEach((old) => old.remove());
	if (tone !== 'danger') {
		setTimeout(() => message.remove(), 5000);
	}
}

// Formatting

const NUMBER = new Intl.NumberFormat('en-US', { maximumFractionDigits: 1 });

const CLOCK = { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23', timeZoneName: 'short' };

const TIME = new Intl.DateTimeFormat('en-US', CLOCK);

const DATE_TIME = new Intl.DateTimeFormat('en-US', { year: 'numeric', month: 'short', day: 'numeric', ...CLOCK });

/** "1,204.5". Also takes the strings that request() returns for very large integers. */
export function formatNumber(number) {
	return NUMBER.format(number);
}

/** "1 entry", "2 entries": formatCount(2, 'entry', 'entries'). */
export function formatCount(count, singular, plural = `${singular}s`) {
	return `${formatNumber(count)} ${(count === 1) ? singular : plural}`;
}

/** "1.5 MB", in units of 1,024 like Spring's DataSize. */
export function formatSize(bytes) {
	const unit = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
	return `${formatNumber(bytes / 1024 ** unit)} ${['B', 'KB', 'MB', 'GB', 'TB'][unit]}`;
}

/** "0.4 ms", "1.2 s", "5 min", "3 h", "2 d". */
export function formatDuration(millis) {
	const [size, unit] = [[86_400_000, 'd'], [3_600_000, 'h'], [60_000, 'min'], [1000, 's']].find(([limit]) => millis >= limit) ?? [1, 'ms'];
	const amount = millis / size;
	return `${formatNumber((amount < 10) ? amount : Math.round(amount))} ${unit}`;
}

/** "Mar 5, 2026, 14:02:11 UTC" in the browser's zone, from an ISO text or epoch milliseconds. */
export function formatTime(instant) {
	const date = new Date(instant);
	return Number.isNaN(date.getTime()) ? String(instant) : DATE_TIME.format(date);
}

/** "12 s ago", "in 5 min". */
export function formatRelative(instant, now = Date.now()) {
	const millis = now - new Date(instant);
	const step = [86_400_000, 3_600_000, 60_000].find((limit) => Math.abs(millis) >= limit) ?? 1000;
	const amount = Math.round(Math.abs(millis) / step) * step;
	if (!amount) {
		return Number.isNaN(amount) ? String(instant) : 'just now';
	}
	return (millis > 0) ? `${formatDuration(amount)} ago` : `in ${formatDuration(amount)}`;
}

/** A <time> with its zone, without the date if that is today; with { relative: true }, "12 s ago". */
export function time(instant, { relative } = {}) {
	const date = new Date(instant);
	const today = date.toDateString() === new Date().toDateString();
	return el('time', { datetime: date.toJSON(), title: formatTime(instant) },
		relative ? formatRelative(instant) : today ? TIME.format(date) : formatTime(instant));
}

// Requests

/** A request that failed. "status" is 0 if there was no answer; "body" is the parsed answer, if any. */
export class RequestError extends Error {

	constructor(message, status = 0, body = undefined, headers = new Headers()) {
		super(message);
		this.status = status;
		this.body = body;
		this.headers = headers;
	}

}

/** Sends a request and returns the parsed body. See exchange() for the options. */
export async function request(url, options) {
	return (await exchange(url, options)).body;
}

/**
 * Sends a request and returns { status, headers, body }, or throws a RequestError with the server's message. Takes
 * the options of fetch(), and also "json" (a body to send), "blob" (return the body as a Blob), "parse" (by
 * default parseJson) and "timeoutMillis".
 */
export async function exchange(url, { json, blob, parse = parseJson, headers, signal, timeoutMillis = 10_000, ...options } = {}) {
	const timeout = AbortSignal.timeout(timeoutMillis);
	let response, content;
	try {
		// fetch() refuses a relative URL if the user has opened the page with credentials in its URL
		response = await fetch(new URL(url, location.origin + location.pathname), {
			cache: 'no-store',
			headers: { Accept: 'application/json, */*;q=0.8', ...(json !== undefined && { 'Content-Type': 'application/json' }), ...headers },
			body: JSON.stringify(json),
			signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
			...options,
		});
		content = await ((blob && response.ok) ? response.blob() : response.text());
	}
	catch {
		signal?.throwIfAborted();
		throw new RequestError(timeout.aborted ? `The server did not answer within ${formatDuration(timeoutMillis)}.` : 'The server cannot be reached.');
	}
	if (response.type === 'opaqueredirect') {
		// With { redirect: 'manual' }. An API redirects only to a login page
		throw new RequestError('The server asks you to sign in.', 401);
	}
	const isJson = content && typeof content === 'string' && /json/.test(response.headers.get('Content-Type'));
	const body = isJson ? parse(content) : content || undefined;
	if (!response.ok) {
		throw new RequestError(body?.detail || body?.message || `The server answered with status ${response.status}.`, response.status, body, response.headers);
	}
	return { status: response.status, headers: response.headers, body };
}

/** Like JSON.parse(), but an integer that a JavaScript number would round becomes a string of its digits. */
export function parseJson(text) {
	return JSON.parse(text, (key, value, context) =>
		(typeof value === 'number' && !Number.isSafeInteger(value) && /^-?\d+$/.test(context?.source)) ? context.source : value);
}
