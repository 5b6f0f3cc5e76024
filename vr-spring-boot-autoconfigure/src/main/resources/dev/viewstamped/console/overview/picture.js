// The group as a ring, with a link from the primary to each of the others. A member keeps its place in every view.

import { svg } from '../ui.js';

const WIDTH = 380;

const STANDBYS_PER_ROW = 5;

const STANDBY_ROW_HEIGHT = 62;

export function picture(members, standbys) {
	const ringHeight = (members.length <= 3) ? 214 : 260;
	const radius = (members.length <= 5) ? 25 : Math.min(21, 220 / members.length);
	const ring = members.map((member, index) => ({ ...member, radius, ...place(index, members.length, ringHeight) }));
	const below = standbys.map((standby, index) => {
		const row = Math.floor(index / STANDBYS_PER_ROW);
		const inRow = Math.min(STANDBYS_PER_ROW, standbys.length - row * STANDBYS_PER_ROW);
		return { ...standby, label: 'Standby', radius: 15, x: WIDTH / 2 + (index % STANDBYS_PER_ROW - (inRow - 1) / 2) * 74, y: ringHeight + 20 + row * STANDBY_ROW_HEIGHT };
	});
	const height = ringHeight + Math.ceil(standbys.length / STANDBYS_PER_ROW) * STANDBY_ROW_HEIGHT;
	const description = [...members, ...standbys].map((member) => `Member ${member.memberId}: ${member.label}`).join('. ');
	return svg('svg.picture', { viewBox: `0 0 ${WIDTH} ${height}`, role: 'img', 'aria-label': description },
		ring.flatMap((from, index) => ring.slice(index + 1).map((to) => line(from, to, ring.length))),
		[...ring, ...below].map((member) => mark(member, ring.length <= 9 || member.standby)));
}

function place(index, count, height) {
	if (count <= 2) {
		return { x: WIDTH / 2 + (index - (count - 1) / 2) * 180, y: height / 2 - 8 };
	}
	const angle = 2 * Math.PI * index / count;
	// The members span the same height, wherever on the ring the lowest one is
	const depth = (1 - Math.cos(angle)) / (1 - Math.cos(2 * Math.PI * Math.floor(count / 2) / count));
	return { x: WIDTH / 2 + Math.sin(angle) * ((count === 3) ? 112 : 132), y: 54 + depth * (height - 108), labelAbove: depth < 0.45 };
}

function line(from, to, count) {
	const replicating = from.state === 'primary' || to.state === 'primary';
	const broken = !from.reachable || !to.reachable;
	return (replicating || count <= 7) && svg('line', { key: `${from.memberId}-${to.memberId}`, x1: from.x, y1: from.y, x2: to.x, y2: to.y,
		class: broken ? (replicating ? 'broken' : 'unused') : replicating ? 'replicating' : null });
}

/** A witness is a square, so that it can be told from the others in any state. */
function mark({ memberId, x, y, radius, state, tone, label, labelAbove, witness }, labelled) {
	const shape = (name, r) => witness ? svg(`rect.${name}`, { x: -r, y: -r, width: 2 * r, height: 2 * r, rx: r - 0.65 * radius }) : svg(`circle.${name}`, { r });
	return svg('g', { key: memberId, class: `${state} ${tone ?? 'neutral'}`, transform: `translate(${x} ${y})` },
		shape('halo', radius + 5),
		shape('body', radius),
		svg('text.id', { 'font-size': radius * 0.72 }, memberId),
		labelled && svg('text.label', { y: labelAbove ? -radius - 16 : radius + 17 }, label),
		state === 'unreachable' && svg('g.cross', { transform: `translate(${radius * 0.75} ${-radius * 0.75})` },
			svg('circle', { r: 8 }), svg('path', { d: 'm-2.5-2.5 5 5m0-5-5 5' })));
}
