// A staged change to an entry that someone else has changed since: the comparison of three, and the ways to resolve it.

import { valueBlock } from '../diff.js';
import { isSame, stage, unstage } from '../draft.js';
import { mergeEntry } from '../editor.js';
import { button, byline, changeItem } from '../parts.js';
import { badge, el, icon } from '../ui.js';

export function conflictItem(change, theirs) {
	const { base, next } = change;
	const origin = (entry) => el('span.muted.small', `Revision ${entry.revision}, `, byline(entry.author, entry.updatedAt));
	const side = (title, note, ...content) => el('.side', el('div', el('h2', title), note), content);
	const same = isSame(theirs, next);
	return changeItem(change, { label: badge([icon('warn'), 'Conflict'], 'warn') },
		el('.comparison',
			side('You started from', base ? origin(base) : el('span.muted.small', 'The key did not exist'), valueBlock(base)),
			side('Theirs', theirs ? origin(theirs) : el('span.muted.small', 'They deleted the key'), valueBlock(theirs, base),
				theirs?.comment && el('p.small.wrap', el('q', theirs.comment))),
			side('Yours', el('span.muted.small', next ? 'Not saved yet' : 'You delete the key'), valueBlock(next, base))),
		el('.row.resolutions',
			same && el('span.muted.small', 'Both changes have the same result.'),
			button('Take theirs', null, () => unstage(change)),
			!same && theirs && next && button('Merge by hand', null, () => mergeEntry(change, theirs)),
			!same && button('Keep mine', null, () => stage(change, theirs, next))));
}
