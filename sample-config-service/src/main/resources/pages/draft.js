// What the user has changed and not saved. It belongs to the tab, and survives reloads and signing in again.
//
// A change is { application, profile, key, base, next }. "base" is the entry that the user saw, or null if there was
// none. "next" is { value, secret }, or null for a deletion. The value of a secret is never stored, so it is null
// after a reload.

import { redraw } from './events.js';
import { session } from './session.js';

/** "typing" has the content of each editor that was neither staged nor cancelled, by its subject. */
export const draft = { changes: new Map(), comment: '', typing: new Map() };

export function pathOf({ application, profile, key }) {
	return `${application}/${profile}/${key}`;
}

export function staged(id) {
	return draft.changes.get(pathOf(id));
}

/** Stages a change, or withdraws it if it would leave the entry as it was. */
export function stage({ application, profile, key }, base, next) {
	const change = { application, profile, key, base, next };
	if (isSame(base, next)) {
		unstage(change);
	}
	else {
		draft.changes.set(pathOf(change), change);
		store();
		redraw();
	}
}

export function unstage(...changes) {
	changes.forEach((change) => draft.changes.delete(pathOf(change)));
	if (draft.changes.size === 0) {
		draft.comment = '';
	}
	store();
	redraw();
}

/** Whether two values are known to be the same. Null stands for no entry. */
export function isSame(one, other) {
	return (one && other) ? !one.secret && !other.secret && one.value === other.value : !one && !other;
}

export function restoreDraft() {
	try {
		const { changes, comment = '', typing } = JSON.parse(sessionStorage.getItem(storageKey())) ?? {};
		Object.assign(draft, { changes: new Map(changes), comment, typing: new Map(typing) });
	}
	catch (error) {
		console.warn('Unsaved changes cannot be kept across reloads', error);
	}
	let followsLink = false;
	addEventListener('click', ({ target, ctrlKey, metaKey, shiftKey }) => {
		const anchor = (ctrlKey || metaKey || shiftKey) ? null : target.closest('a');
		followsLink = anchor?.origin === location.origin && anchor.pathname !== location.pathname && !anchor.target;
	});
	addEventListener('beforeunload', (event) => {
		const stored = store();
		const unsaved = [...draft.changes.values(), ...document.querySelector('dialog[open]') ? draft.typing.values() : []];
		// Closing the tab would lose everything, and a link within the service only what is not stored
		if (unsaved.length > 0 && !(followsLink && stored && !unsaved.some((change) => change.next?.secret))) {
			event.preventDefault();
		}
	});
	addEventListener('pagehide', store);
}

function storageKey() {
	return `config-draft:${session.user ?? ''}`;
}

/** Returns false if the browser's storage is full or blocked. */
function store() {
	const withoutSecrets = (changes) => [...changes].map(([name, change]) =>
		[name, change.next?.secret ? { ...change, next: { secret: true, value: null } } : change]);
	try {
		sessionStorage.removeItem(storageKey());
		sessionStorage.setItem(storageKey(), JSON.stringify({
			changes: withoutSecrets(draft.changes), comment: draft.comment, typing: withoutSecrets(draft.typing),
		}));
		return true;
	}
	catch {
		return false;
	}
}
