// Shows values and their differences. A value is { value, secret }, or null if there is no entry.

import { diffArrays } from './jsdiff/diff/array.js';
import { el, formatCount, icon } from './ui.js';

/** Texts that differ by more lines or words are shown as replaced, because comparing them takes quadratic time. */
const LIMITS = { maxEditLength: 400 };

const CONTEXT_LINES = 2;

/** A longer run of lines becomes one element. */
const MAX_LINES = 300;

const WORDS = /[\p{L}\p{N}]+|[^]/gu;

export function secretMask() {
	return el('span.secret', icon('lock'), 'Secret');
}

export function emptyValue() {
	return el('span.placeholder', 'Empty');
}

/** A whole value. With "base", the words that differ from it are marked. */
export function valueBlock(content, base) {
	if (!content || content.secret || content.value === '') {
		return el('.value', !content ? el('span.placeholder', 'No entry') : content.secret ? secretMask() : emptyValue());
	}
	// Removed words are shown only where no others take their place
	const marked = !isPlain(base) ? content.value : compareWords(base.value, content.value)
		.filter((part, index, parts) => !(part.removed && parts[index + 1]?.added)).map(mark);
	return el('.value', scrolling(content.value), marked);
}

/** The lines that were removed and added, with the words that differ marked. */
export function valueDiff(before, after) {
	const rows = (isPlain(before) && isPlain(after) && before.value && after.value) ? compareLines(before.value, after.value)
		: [whole(before, '.removed'), whole(after, '.added')];
	return el('.diff', scrolling(`${before?.value ?? ''}\n${after?.value ?? ''}`), rows);
}

function isPlain(content) {
	return content && !content.secret;
}

function scrolling(text) {
	return (text.length > 800 || text.split('\n', 17).length > 16) ? { class: 'scrolls', tabindex: 0, role: 'group', 'aria-label': 'Value' } : {};
}

function whole(content, selector) {
	return content && (content.secret ? el(selector, secretMask())
		: (content.value === '') ? el(selector, emptyValue()) : lines([{ text: content.value }], selector));
}

function compareLines(before, after) {
	const runs = compare(before.split('\n'), after.split('\n'));
	return runs.map((run, index) => {
		if (!run.added && !run.removed) {
			return context(run.value, index > 0, index < runs.length - 1);
		}
		const [removed, added] = run.removed ? [run, runs[index + 1]] : [runs[index - 1], run];
		const parts = (removed?.removed && added?.added) ? compareWords(removed.value.join('\n'), added.value.join('\n'))
			: [{ text: run.value.join('\n') }];
		return lines(parts.filter((part) => run.removed ? !part.added : !part.removed), run.removed ? '.removed' : '.added');
	});
}

function compare(before, after) {
	return diffArrays(before, after, LIMITS) ?? [{ removed: true, value: before }, { added: true, value: after }];
}

function compareWords(before, after) {
	return compare(before.match(WORDS) ?? [], after.match(WORDS) ?? []).map((run) => ({ ...run, text: run.value.join('') }));
}

function context(unchanged, afterChange, beforeChange) {
	const head = afterChange ? CONTEXT_LINES : 0;
	const hidden = unchanged.length - head - (beforeChange ? CONTEXT_LINES : 0);
	const row = (line) => el('div', line);
	return (hidden < 3) ? unchanged.map(row)
		: [unchanged.slice(0, head).map(row), el('.skipped', formatCount(hidden, 'unchanged line')), unchanged.slice(head + hidden).map(row)];
}

function lines(parts, selector) {
	const rows = [[]];
	for (const part of parts) {
		part.text.split('\n').forEach((text, index) => {
			if (index > 0) {
				rows.push([]);
			}
			rows.at(-1).push({ ...part, text });
		});
	}
	return (rows.length > MAX_LINES) ? el(selector, parts.map(mark)) : rows.map((row) => el(selector, row.map(mark)));
}

function mark({ text, added, removed }) {
	return (text && (added || removed)) ? el(added ? 'ins' : 'del', text) : text;
}
