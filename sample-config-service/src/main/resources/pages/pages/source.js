// One profile of an application, with a tab each for its keys, its effective configuration and its deleted keys.

import { exportFile } from '../actions.js';
import { read, url } from '../api.js';
import { addEntry } from '../editor.js';
import { load } from '../load.js';
import { breadcrumbs, button, sourceLink, sourceName } from '../parts.js';
import { can } from '../session.js';
import { el, icon, link, pageHeader } from '../ui.js';
import { profilesOf } from './applications.js';
import deleted from './deleted.js';
import effective from './effective.js';
import keys from './keys.js';

const TABS = [{ view: null, label: 'Keys', open: keys }, { view: 'effective', label: 'Effective', open: effective }, { view: 'deleted', label: 'Deleted', open: deleted }];

export default function source(page) {
	const [, application, profile] = page.path;
	const id = { application, profile };
	const current = TABS.find((tab) => tab.view === page.query.get('view')) ?? TABS[0];
	const content = current.open(id, page);
	const catalog = load(page.signal, () => read(url('configs'), page.signal), (change) => change.application === application);
	return () => {
		const siblings = profilesOf(catalog.data?.sources.filter((it) => it.application === application) ?? []);
		return [
			breadcrumbs([application]),
			pageHeader(sourceName(id), scopeOf(id),
				button('Export', 'download', () => exportFile(id)),
				can('editor', application) && [
					el('a.button', { href: link(['import'], id) }, icon('upload'), 'Import'),
					button('Add a key', 'plus', () => addEntry(id), 'primary'),
				]),
			el('.tab-bar', { key: 'tabs' },
				el('nav.tabs', { 'aria-label': 'Views' }, TABS.map((tab) =>
					el('a', { href: sourceLink(id, { view: tab.view }), 'aria-current': (tab === current) ? 'page' : null }, tab.label))),
				siblings.length > 1 && el('nav.segmented', { 'aria-label': 'Profiles' }, siblings.map((it) =>
					el('a.button', { key: it.profile, href: sourceLink(it, { view: current.view }), 'aria-current': (it.profile === profile) ? 'page' : null }, it.profile)))),
			content(),
		];
	};
}

function scopeOf({ application, profile }) {
	const who = (application === 'application') ? 'all applications' : application;
	return `Applies to ${who} ${(profile === 'default') ? 'in every profile' : `when the profile ${profile} is active`}.`;
}
