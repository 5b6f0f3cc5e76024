// The dialog in which the user adds or edits an entry. It only stages the change.

import { readEntry } from './api.js';
import { valueBlock } from './diff.js';
import { draft, pathOf, stage, staged } from './draft.js';
import { LITERAL, sourceName } from './parts.js';
import { can, session } from './session.js';
import { announce, banner, dialog, el, field } from './ui.js';

const PROFILES_KEY = /^spring\.profiles\.active(\[\d+])?$/i;

/** Asks for a new entry, and also for its application and profile unless they are given. */
export function addEntry(source = {}) {
	const typing = resumed(`new:${source.application ?? ''}/${source.profile ?? ''}`, null, { value: '' });
	const input = (name, attributes) => el('input.mono', { name, required: true, value: typing.names?.[name], ...LITERAL, ...attributes });
	return open(typing, {
		title: 'Add a key',
		fields: [
			source.application ? el('p.muted', sourceName(source)) : el('.field-row',
				field('Application', input('application', { placeholder: 'shop' }), 'Its spring.application.name'),
				field('Profile', input('profile', { value: typing.names?.profile ?? 'default' }), '"default" applies to all profiles')),
			field('Key', input('key', { placeholder: 'server.shutdown' })),
		],
		identify: (names) => requireNew({ ...names, ...source }),
	});
}

async function requireNew(id) {
	if (!can('editor', id.application)) {
		throw new Error(`You are not an editor of the application "${id.application}".`);
	}
	// The server also checks the names. If it does not answer, the checks are left to the request that saves
	const existing = staged(id) ?? await readEntry(id).catch((error) => (error.status === 400) ? Promise.reject(error) : null);
	if (existing) {
		throw new Error(`The key "${id.key}" already exists in ${sourceName(id)}. Edit it there, or choose another key.`);
	}
	return id;
}

/** Edits an entry as the user sees it now, or continues with the change that is staged for it. */
export function editEntry(id, entry) {
	const change = staged(id);
	const base = change ? change.base : entry;
	return open(resumed(pathOf(id), base, change?.next ?? base), { title: 'Edit value', fields: nameOf(id), identify: () => id });
}

/** Edits a staged change so that it replaces what someone else has saved meanwhile. */
export function mergeEntry(change, theirs) {
	return open(resumed(`merge:${theirs.revision}:${pathOf(change)}`, theirs, change.next), {
		title: 'Merge both changes', identify: () => change,
		fields: [nameOf(change), el('.field', el('h3.label', 'Their value'), valueBlock(theirs, change.base))],
	});
}

function nameOf(id) {
	return el('div', el('.key', id.key), el('p.muted.small', sourceName(id)));
}

function resumed(subject, base, { value, secret = false }) {
	return draft.typing.has(subject) ? { ...draft.typing.get(subject), resumed: true } : { subject, base, next: { value, secret } };
}

function open(typing, { title, fields, identify }) {
	const { base, next } = typing;
	const value = el('textarea.mono', { name: 'value', required: next.secret, value: next.value ?? '', ...LITERAL });
	const secret = el('input', { type: 'checkbox', checked: next.secret, disabled: !session.secrets && !next.secret, 'aria-describedby': 'secret-hint' });
	const entered = () => {
		const { value: _, ...names } = Object.fromEntries(new FormData(value.form).entries().map(([name, text]) => [name, text.trim()]));
		return { ...typing, names, next: { value: withLineBreaksOf(next.value ?? '', value.value), secret: secret.checked } };
	};
	const keyWarning = el('.stack', { role: 'status' });
	const warnAboutKey = (key = '') => keyWarning.replaceChildren(...(PROFILES_KEY.test(key)
		? [banner('warn', 'This key keeps Spring Cloud Config clients from starting. Set the active profiles in the client instead.')] : []));
	const oninput = () => {
		value.required = secret.checked;
		warnAboutKey(entered().names.key);
		draft.typing.set(typing.subject, entered());
	};
	const forget = () => draft.typing.delete(typing.subject);
	return dialog({
		title, confirm: 'Stage change', wide: next.value?.length > 200, oncancel: forget,
		body: el('.stack', { oninput },
			typing.resumed && banner('info', 'This is what you typed earlier and did not stage. Cancel discards it.'),
			fields, keyWarning, field('Value', value, base?.secret && 'The current secret is not shown. What you enter replaces it.'),
			el('div', el('label.check', secret, 'Store as a secret'), el('p.hint', { id: 'secret-hint' }, secretHint(base)))),
		action: async () => {
			const { names, next: content } = entered();
			stage(await identify(names), base, content);
			forget();
			announce('The change is staged, and not saved yet.');
		},
	});
}

function secretHint(base) {
	if (!session.secrets) {
		return ['Secrets need an encryption key, and this service has none. An administrator can set ', el('code', 'config.secrets.keys.<id>'), ' on every replica.'];
	}
	return ['A secret is encrypted, and only applications and operators can read it.', base && !base.secret && ' Its earlier plain versions are removed from the history.'];
}

/** A text area turns every line break into "\n", which would change lines that the user has not touched. */
function withLineBreaksOf(original, text) {
	if (original.replace(/\r\n?/g, '\n') === text) {
		return original;
	}
	return original.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
}
