// Parts that several pages have in common.

import { emptyValue, secretMask } from './diff.js';
import { pathOf } from './draft.js';
import { redraw } from './events.js';
import { badge, el, field, formatNumber, icon, link, time } from './ui.js';

const PREVIEW_LENGTH = 160;

const TYPES = { created: ['Added', 'ok'], updated: ['Changed', 'info'], deleted: ['Deleted', 'danger'] };

export function sourceLink({ application, profile }, query) {
	return link(['configs', application, profile], query);
}

export function entryLink({ application, profile, key }) {
	return link(['configs', application, profile, key]);
}

export function sameSource(one, other) {
	return one.application === other.application && one.profile === other.profile;
}

export function sourceName({ application, profile }) {
	return `${application} / ${profile}`;
}

export function byKey(one, other) {
	return (one.key < other.key) ? -1 : 1;
}

/** A key that links to its page. */
export function keyLink(id, highlighted) {
	return el('a.key', { href: entryLink(id) }, highlight(id.key, highlighted));
}

/** The start of a value, or the part of it that contains the highlighted text. */
export function valuePreview({ value, secret }, highlighted = '') {
	if (secret || value === '') {
		return secret ? secretMask() : emptyValue();
	}
	const match = value.toLowerCase().indexOf(highlighted.toLowerCase());
	const start = (match > PREVIEW_LENGTH / 4 && value.length > PREVIEW_LENGTH / 2) ? match - 20 : 0;
	return el('span.preview', start > 0 && '…', highlight(value.slice(start, start + PREVIEW_LENGTH), highlighted),
		value.length > start + PREVIEW_LENGTH && '…');
}

function highlight(text, part) {
	const start = part ? text.toLowerCase().indexOf(part.toLowerCase()) : -1;
	return (start < 0) ? text : [text.slice(0, start), el('mark', text.slice(start, start + part.length)), text.slice(start + part.length)];
}

export function matches({ key, value }, filter) {
	return [key, value ?? ''].some((text) => text.toLowerCase().includes(filter.toLowerCase()));
}

export function typeBadge(type) {
	return badge(...TYPES[type]);
}

export function typeOf({ base, next }) {
	return !next ? 'deleted' : base ? 'updated' : 'created';
}

/** "ada, 5 min ago". */
export function byline(author, instant) {
	return el('span.muted.small', author && `${author}, `, el('span.nowrap', time(instant, { relative: true })));
}

/** One change in a list of changes: what happens to which entry, and below it the details. */
export function changeItem(id, { label, actions }, ...details) {
	return el('.change.stack.tight', { key: pathOf(id) },
		el('.spread', el('.change-title', label, el('span.key', id.key), el('span.muted.small', sourceName(id))), actions && el('.row', actions)),
		details);
}

export function breadcrumbs(...items) {
	return el('nav.breadcrumbs', { 'aria-label': 'Breadcrumbs' }, el('a', { href: '#/configs' }, 'Applications'),
		items.map(([label, href]) => href ? el('a', { href }, label) : el('span', label)));
}

export function button(label, iconName, onclick, style) {
	return el('button', { type: 'button', key: label, class: style, onclick }, iconName && icon(iconName), label);
}

export function iconButton(name, iconName, onclick) {
	return el('button.quiet.small', { type: 'button', 'aria-label': name, title: name, onclick }, icon(iconName));
}

export function commentField(attributes) {
	return field('Comment', el('input', { id: 'comment', name: 'comment', autocomplete: 'off', maxlength: 500, placeholder: 'Why is this changing?', ...attributes }));
}

/** The attributes of an input for text that is not prose. */
export const LITERAL = { autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' };

/** Shows a long list in pages, and filters it. The filter is kept in the URL, so that the back button restores it. */
export class Listing {

	#start = 0;

	#query;

	#pageSize;

	constructor(query = new URLSearchParams(), pageSize = 100) {
		this.#query = query;
		this.#pageSize = pageSize;
	}

	get filter() {
		return this.#query.get('filter') ?? '';
	}

	filterInput(label) {
		const oninput = ({ target }) => {
			this.#query.set('filter', target.value);
			this.#start = 0;
			history.replaceState(null, '', `${location.href.split('#')[0]}${location.hash.split('?')[0]}?${this.#query}`);
			redraw();
		};
		return el('.search-box', icon('search'),
			el('input', { type: 'search', 'aria-label': label, placeholder: label, value: this.filter, oninput, ...LITERAL }));
	}

	/** Returns { rows, pager }: the items of the current page, and a footer if there are other pages. */
	page(items) {
		const size = this.#pageSize;
		const start = Math.min(this.#start, Math.max(0, Math.ceil(items.length / size) - 1) * size);
		const end = Math.min(items.length, start + size);
		const turn = (label, to) => {
			const possible = to >= 0 && to < items.length;
			const onclick = ({ currentTarget }) => {
				this.#start = to;
				redraw();
				currentTarget.closest('.card').scrollIntoView();
			};
			return el('button.small', { type: 'button', 'aria-disabled': !possible, onclick: possible && onclick }, label);
		};
		return {
			rows: items.slice(start, end),
			pager: items.length > size && [el('span.num', `${formatNumber(start + 1)} to ${formatNumber(end)} of ${formatNumber(items.length)}`),
				el('.row', turn('Previous', start - size), turn('Next', start + size))],
		};
	}

}

/** The footer of a list that the server divides into pages, or nothing if there is only one. */
export function cursorPager(path, query, parameter, next, labels = ['First page', 'Next page']) {
	const to = (cursor) => link(path, { ...Object.fromEntries(query), [parameter]: cursor });
	return (query.has(parameter) || next != null) && [
		el('span', query.has(parameter) && el('a.button.small', { href: to(null) }, icon('back'), labels[0])),
		el('span', next != null && el('a.button.small', { href: to(next) }, labels[1], icon('forward'))),
	];
}

/** Lets the user save a blob as a file. */
export function download(name, blob) {
	const href = URL.createObjectURL(blob);
	el('a', { href, download: name }).click();
	setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
