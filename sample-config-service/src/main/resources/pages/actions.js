// The dialogs of actions that take effect at once, without being staged.

import { read, url, write } from './api.js';
import { send } from './connection.js';
import { valueDiff } from './diff.js';
import { changeItem, commentField, download, sourceName, typeBadge, typeOf } from './parts.js';
import { codeBlock, dialog, el, field, formatCount, toast } from './ui.js';
import { inPageWords } from './wording.js';

/** Gives an entry the value of an earlier version, provided that "current" is still its value. */
export function rollBack(id, version, current) {
	return dialog({
		title: current ? `Roll back to revision ${version.revision}?` : `Restore revision ${version.revision}?`,
		confirm: current ? 'Roll back' : 'Restore',
		body: [
			changeItem(id, { label: typeBadge(typeOf({ base: current, next: version })) }, valueDiff(current, version)),
			el('p.muted', 'This is saved as a new revision, so the history stays as it is.'),
			commentField({ placeholder: `Roll back to revision ${version.revision}` }),
		],
		action: async (form) => {
			const { revision } = await write('POST', url('configs', id, '/rollback'), {
				json: { revision: version.revision, comment: form.get('comment') || undefined },
				headers: current ? { 'If-Match': `"r${current.revision}"` } : { 'If-None-Match': '*' },
			}).catch(explainConflict('Someone has changed this key meanwhile, so nothing was saved. Cancel to see their change.'));
			toast(`Saved as revision ${revision}.`);
		},
	});
}

/** Restores the last value of a deleted entry. */
export async function restore(id) {
	try {
		const version = (await read(url('configs', id, '/history', { size: 2 }))).versions.find((it) => it.type !== 'deleted');
		await (version ? rollBack(id, version, null) : toast('The value is no longer in the history.', 'danger'));
	}
	catch (error) {
		toast(error.message, 'danger');
	}
}

/** Returns a handler of rejections that replaces the message of a failed condition. */
export function explainConflict(message) {
	return (error) => Promise.reject((error.status === 412) ? Object.assign(error, { message }) : error);
}

export async function reveal(id, revision) {
	const value = await dialog({
		title: 'Reveal this secret?', confirm: 'Reveal', body: 'The audit log records that you have seen it.',
		action: async () => (await write('POST', url('configs', id, `/history/${revision}/reveal`))).value,
	});
	if (value !== undefined) {
		await dialog({ title: `Secret at revision ${revision}`, body: [el('.key', id.key), codeBlock(value)] });
	}
}

/** Discards earlier versions of an entry, a source, or with no names the whole service. */
export function prune(names, subject) {
	return dialog({
		title: 'Prune the history?', confirm: 'Prune', danger: true,
		body: [
			el('p', 'This discards earlier versions of ', el('strong', subject), ' and cannot be undone. Current values are not affected.'),
			field('Earlier versions to keep for each key', el('input', { name: 'retain', type: 'number', min: 0, max: 1000, required: true, value: 5 }),
				'With 0, deleted keys can no longer be restored.'),
		],
		action: async (form) => {
			const { discarded } = await write('DELETE', url('history', names, '', { retain: Number(form.get('retain')) }), { timeoutMillis: 120_000 });
			toast(`Discarded ${formatCount(discarded, 'version')}.`);
		},
	});
}

/** The options of a select for the formats of files. */
export function formatOptions(selected) {
	return Object.entries({ yaml: 'YAML', properties: 'Properties', json: 'JSON' })
		.map(([value, label]) => el('option', { value, selected: value === selected }, label));
}

/** Downloads a source as a file, or with no source all that the user may read as a ZIP file. */
export function exportFile(source) {
	return dialog({
		title: source ? `Export ${sourceName(source)}` : 'Export all applications', confirm: 'Download',
		body: [
			source ? field('Format', el('select', { name: 'format' }, formatOptions('yaml')))
				: el('p', 'The ZIP file has one YAML file for each profile, named as in the directory of a Config Server.'),
			el('p.hint', 'Secrets stay encrypted. A service that has the same encryption keys can import them.'),
		],
		action: async (form) => {
			const format = form.get('format');
			const file = await send(url('export', source, '', { format }), { blob: true, headers: { Accept: '*/*' }, timeoutMillis: 120_000 })
				.catch((error) => Promise.reject(Object.assign(error, { message: inPageWords(error.message) })));
			const suffix = (source?.profile === 'default') ? '' : `-${source?.profile}`;
			download(source ? `${source.application}${suffix}.${format.replace('yaml', 'yml')}` : 'config.zip', file);
		},
	});
}
