// How the modules tell the open page that something has happened.

const events = new EventTarget();

/** Builds the page again from what the browser already knows. */
export function redraw() {
	events.dispatchEvent(new Event('redraw'));
}

export function onRedraw(listener) {
	events.addEventListener('redraw', listener);
}

/** Makes the page load what the given changes affect, or everything if they are unknown. */
export function reload(changes) {
	events.dispatchEvent(new CustomEvent('reload', { detail: changes }));
}

export function onReload(listener, signal) {
	events.addEventListener('reload', (event) => listener(event.detail), { signal });
}
