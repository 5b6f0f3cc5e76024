// Imports a file: first a dry run, then exactly the plan that it showed.

import { explainConflict, formatOptions } from '../actions.js';
import { url, write } from '../api.js';
import { valueDiff } from '../diff.js';
import { redraw } from '../events.js';
import { changeItem, commentField, Listing, LITERAL, sameSource, sourceLink, typeBadge } from '../parts.js';
import { banner, card, el, emptyState, field, formatCount, formatNumber, pageHeader, toast } from '../ui.js';
import { inPageWords, OPTIONS } from '../wording.js';

const TIMEOUT_MILLIS = 120_000;

const LISTED_WARNINGS = 200;

const FORMATS = { yml: 'yaml', yaml: 'yaml', properties: 'properties', json: 'json' };

const EMPTY = { application: '', profile: 'default', format: 'yaml', text: '', file: null, replace: false, comment: '',
	secret: '', charset: '', only: '', applications: '' };

/** What the user has entered. It outlives the page. */
const input = { ...EMPTY };

export default function importFile({ query, signal }) {
	Object.assign(input, query.has('application') && { application: query.get('application'), profile: query.get('profile') ?? 'default' });
	/** The dry run of the current input, as { busy, error, content, plan, listing, applyError }. */
	let run = {};
	const change = (values) => {
		Object.assign(input, values);
		run = {};
		redraw();
	};
	const perform = (step, errorName) => async (event) => {
		event.preventDefault();
		const started = run;
		if (!started.busy) {
			Object.assign(started, { busy: true, error: null, applyError: null });
			redraw();
			await step(started).catch((error) => started[errorName] = error);
			started.busy = false;
			redraw();
		}
	};
	const dryRun = perform(async (started) => {
		started.plan = null;
		redraw();
		started.content = await readContent();
		Object.assign(started, { plan: await send(started.content, { dryRun: true }), listing: new Listing(undefined, 50) });
		redraw();
		document.querySelector('.plan')?.focus();
	}, 'error');
	const apply = perform((started) => applyPlan(started, signal), 'applyError');
	return () => [
		pageHeader('Import', 'Properties, YAML or JSON for one profile, or a ZIP file of a Config Server directory.'),
		inputForm(run, change, dryRun),
		run.plan && el('.plan.stack', { key: 'plan', tabindex: -1 }, planView(run, apply)),
	];
}

function isZip() {
	return /\.zip$/i.test(input.file?.name);
}

/** The profile in a name such as application-prod.yml, or shop-prod.yml if the application is shop. */
function profileOf(fileName) {
	const prefix = [`${input.application}-`, 'application-'].find((it) => fileName.startsWith(it));
	return prefix && fileName.slice(prefix.length).match(/^[\w.-]+(?=( \(\d+\))?\.\w+$)/)?.[0];
}

/** The import sends the same bytes as its dry run, even if the file changes on disk. */
async function readContent() {
	try {
		return new Blob([await input.file?.arrayBuffer() ?? input.text]);
	}
	catch (cause) {
		throw new Error('The file has changed or cannot be read. Remove it and choose it again.', { cause });
	}
}

function send(body, parameters) {
	const { application, profile, format, replace, secret, only, applications, file } = input;
	const common = { replace, secret, charset: file ? input.charset : 'UTF-8', ...parameters };
	const address = isZip() ? url('import', {}, '', { only, applications, ...common })
		: url('import', { application: application.trim(), profile: profile.trim() }, '', { format, ...common });
	return write('POST', address, { body, headers: { 'Content-Type': 'application/octet-stream' }, timeoutMillis: TIMEOUT_MILLIS });
}

async function applyPlan({ content, plan: { plan, changes } }, signal) {
	const { revision } = await send(content, { plan, comment: input.comment })
		.catch(explainConflict('The configuration has changed since the dry run, so nothing was imported. Start another dry run.'));
	Object.assign(input, EMPTY);
	toast(`Imported ${formatCount(changes.length, 'change')} as revision ${revision}.`);
	if (!signal.aborted) {
		location.hash = changes.every((change) => sameSource(change, changes[0])) ? sourceLink(changes[0]) : '#/configs';
	}
}

function inputForm({ busy, error, plan }, change, onsubmit) {
	const bound = (name) => ({ id: `import-${name}`, value: input[name], required: true, oninput: ({ target }) => change({ [name]: target.value }), ...LITERAL });
	const optional = (name, placeholder) => field(OPTIONS[name], el('input.mono', { ...bound(name), key: name, required: false, placeholder }));
	const choose = ({ target: { files: [file] } }) => file && change({ file, charset: '', profile: profileOf(file.name) ?? input.profile,
		format: FORMATS[file.name.split('.').at(-1).toLowerCase()] ?? input.format });
	const removeFile = () => change({ file: null, profile: profileOf(input.file.name) ? EMPTY.profile : input.profile });
	return el('form.card.card-body.stack', { onsubmit },
		input.file ? el('.chosen-file', { key: 'file' }, el('span.key', input.file.name), el('button.small', { type: 'button', onclick: removeFile }, 'Remove file')) : [
			field('File', el('input', { id: 'import-file', type: 'file', accept: '.properties,.yml,.yaml,.json,.zip', onchange: choose })),
			field('Or paste the text', el('textarea.mono', { ...bound('text'), placeholder: 'server:\n  shutdown: graceful' })),
		],
		isZip() ? el('p.hint', 'The names of the files, such as shop-prod.yml, determine the applications and profiles.') : el('.field-row', { key: `target-${input.file?.name}` },
			field('Application', el('input.mono', { ...bound('application'), placeholder: 'shop' })), field('Profile', el('input.mono', bound('profile'))),
			field('Format', el('select', { id: 'import-format', onchange: ({ target }) => change({ format: target.value }) }, formatOptions(input.format)))),
		el('details', el('summary', 'More options'), el('.field-row',
			optional('secret', '*.password,*.token'),
			input.file && optional('charset', 'ISO-8859-1'),
			isZip() && [optional('only', 'shop,billing-*'), optional('applications', 'order-service')])),
		el('.spread', { key: 'submit' },
			el('label.check', el('input', { type: 'checkbox', checked: input.replace, onchange: ({ target }) => change({ replace: target.checked }) }), 'Delete keys that are not in the file'),
			el('button', { class: !plan && 'primary', 'aria-disabled': Boolean(busy) }, (busy && !plan) ? 'Running…' : 'Dry run')),
		el('.stack', { key: 'error', role: 'alert' }, error && banner('danger', error.outcomeUnknown ? 'The server did not answer, or the file is too large. Nothing was changed.' : inPageWords(error.message))));
}

function planView({ plan: { changes, warnings, unchanged }, listing, busy, applyError }, onsubmit) {
	const count = (type) => formatNumber(changes.filter((change) => change.type === type).length);
	const { rows, pager } = listing.page(changes);
	return [
		warnings.length > 0 && banner('warn', el('strong', formatCount(warnings.length, 'warning')), el('ul.warnings',
			warnings.slice(0, LISTED_WARNINGS).map(({ file, key, message }) => el('li', file && `${file}: `, key && [el('code', key), ': '], inPageWords(message))),
			warnings.length > LISTED_WARNINGS && el('li', `And ${formatNumber(warnings.length - LISTED_WARNINGS)} more`))),
		card({ title: 'Result of the dry run', footer: pager,
			description: `${count('created')} to add, ${count('updated')} to change, ${count('deleted')} to delete, ${formatNumber(unchanged)} unchanged. Nothing has been saved.` },
		(changes.length > 0) ? rows.map(item) : emptyState('check', 'Nothing to change', 'The service already has these values.')),
		changes.length > 0 && el('form.card.card-body.stack.tight', { onsubmit },
			el('.submit-row', commentField({ value: input.comment, oninput: ({ target }) => input.comment = target.value }),
				el('button.primary', { 'aria-disabled': Boolean(busy) }, busy ? 'Importing…' : `Import ${formatCount(changes.length, 'change')}`)),
			el('.stack', { key: 'error', role: 'alert' }, applyError && banner('danger', inPageWords(applyError.message)))),
	];
}

function item(change) {
	// The response has no values of secrets
	const side = (exists, value) => exists ? { value, secret: value == null } : null;
	return changeItem(change, { label: typeBadge(change.type) },
		valueDiff(side(change.type !== 'created', change.previousValue), side(change.type !== 'deleted', change.value)));
}
