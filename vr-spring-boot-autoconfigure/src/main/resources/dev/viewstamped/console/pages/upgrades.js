import { write } from '../endpoint.js';
import { membersOf, standbysOf } from '../group.js';
import { actionButton, confirmAndPerform, memberName, readOnlyNote, releaseOf, stateBadge } from '../parts.js';
import { badge, banner, card, el, pageHeader, stats, table } from '../ui.js';

const DESCRIPTION = 'The release that each member runs, and the versions on which the group has agreed.';

export default function upgrades(page) {
	page.followStatus();
	return (node) => {
		if (!node.versions) {
			return [pageHeader('Upgrades', DESCRIPTION), banner('info', 'This instance is not a member, so it does not know the versions. Open the console of a member.')];
		}
		const rows = [...membersOf(node), ...standbysOf(node)];
		const releases = new Set(rows.map((member) => member.build?.release).filter(Boolean));
		const supported = (name) => ({ build }) => !build ? el('span.muted', 'Unknown')
			: [(build[name] ?? 0) > (node.versions[name] ?? 0) && [badge('Newer', 'info'), ' '], build[name] ?? 0];
		return [
			pageHeader('Upgrades', DESCRIPTION, actionButton('Upgrade now', () => upgrade(node), { style: node.upgrade ? 'primary' : '', iconName: 'upgrade',
				refusal: !node.upgrade && 'No member supports newer versions than the group uses.' })),
			readOnlyNote(),
			node.upgrade ? banner('info', el('strong', 'An upgrade is pending, and you can still roll back. '), node.upgrade.waitingFor)
				: banner('ok', el('strong', 'No upgrade is pending. '), 'The group uses the newest versions that its members support.'),
			stats(
				{ label: 'Protocol version', value: node.versions.protocol, detail: 'of the library\'s messages and files' },
				{ label: 'Application level', value: node.versions.level ?? 0, detail: 'from vr.application.level' },
				{ label: 'Releases running', value: releases.size || 'Unknown', tone: releases.size > 1 && 'warn',
					detail: ['set vr.application.release', 'the same on all members'][releases.size] ?? 'a deployment is in progress' }),
			card({ key: 'members' }, table({
				caption: 'Releases', rows, key: (member) => member.memberId,
				columns: [
					{ label: 'Member', cell: memberName },
					{ label: 'State', cell: stateBadge },
					{ label: 'Release', cell: releaseOf },
					{ label: 'Supports protocol', class: 'num', cell: supported('protocol') },
					{ label: 'Supports level', class: 'num', cell: (member) => member.witness ? 'Any' : supported('level')(member) },
				],
			})),
			card({ title: 'How to upgrade' }, el('ol.card-body.instructions',
				el('li', 'Replace one replica at a time, the primary last, and wait until each is available again.'),
				el('li', 'Leadership moves to the newer release by itself.'),
				el('li', 'When all replicas have run the new release for ', el('code', 'vr.upgrade.soak'), ', the group adopts its versions. Until then you can roll back.'))),
		];
	};
}

function upgrade(node) {
	confirmAndPerform({
		title: 'Upgrade now?', confirm: 'Upgrade', danger: true, typeToConfirm: node.group, action: () => write('POST', 'upgrade'),
		body: 'The group adopts the newest versions that all members support, without waiting for the end of the soak period. After that, you cannot roll back to a release that does not support them.',
	});
}
