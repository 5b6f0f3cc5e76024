import uPlot from '../lib/uplot.js';
import { el, patch, time } from '../ui.js';

const HEIGHT = 118;

/** Samples that are further apart are not connected. */
const GAP_MILLIS = 5000;

const CLOCK = new Intl.DateTimeFormat('en-US', { timeStyle: 'medium', hourCycle: 'h23' });

/** The indexes of the values that have no neighbour, and that a line would therefore not show. */
function isolatedPoints({ data }, series) {
	return data[series].flatMap((value, index, all) => (value != null && all[index - 1] == null && all[index + 1] == null) ? index : []);
}

/** A uPlot chart of samples over time, with vertical marks. It follows the theme and the width of its card. */
export class Chart {

	#options;

	#readout = el('.readout');

	#canvas = el('div', { role: 'img' });

	#empty = el('p.chart-empty.muted.small');

	#element;

	#plot;

	#samples = [];

	#marks = [];

	#drawn;

	#colors = {};

	constructor(options) {
		const { title, signal } = this.#options = options;
		this.#canvas.ariaLabel = `Chart: ${title}`;
		this.#element = el('figure.chart', { key: title, 'data-keep': true }, el('figcaption.spread', el('h3', title), this.#readout), this.#canvas, this.#empty);
		const resizing = new ResizeObserver(([{ contentRect }]) => requestAnimationFrame(() => this.#plot?.setSize({ width: contentRect.width, height: HEIGHT })));
		resizing.observe(this.#canvas);
		addEventListener('themechange', () => {
			this.#colors = {};
			this.#plot?.redraw(false, true);
		}, { signal });
		signal.addEventListener('abort', () => {
			resizing.disconnect();
			this.#plot?.destroy();
			this.#plot = null;
		});
	}

	/** Draws the samples of the given span unless they are drawn already, and returns an element for patch(). */
	show(samples, marks, spanMillis) {
		const end = samples.at(-1)?.time ?? Date.now();
		const drawn = [end, marks[0]?.time, spanMillis].join();
		if (drawn !== this.#drawn) {
			this.#drawn = drawn;
			this.#marks = marks;
			this.#samples = samples.filter((sample) => sample.time >= end - spanMillis)
				.flatMap((sample, index, all) => (sample.time - all[index - 1]?.time > GAP_MILLIS) ? [{ time: sample.time - 1 }, sample] : sample);
			this.#draw(end - spanMillis, end);
		}
		return this.#element.isConnected ? this.#element.cloneNode() : this.#element;
	}

	#draw(min, max) {
		const values = this.#options.series.map(({ value }) => this.#samples.map((sample) => value(sample) ?? null));
		this.#plot ??= this.#createPlot();
		this.#plot.batch(() => {
			this.#plot.setData([this.#samples.map((sample) => sample.time), ...values], false);
			this.#plot.setScale('x', { min, max });
		});
		patch(this.#empty, values[0].every((value) => value === null) && this.#options.emptyText);
		this.#showValues();
	}

	#createPlot() {
		const { series, format } = this.#options;
		const axis = { font: this.#font(), stroke: () => this.#color('--text-muted'), ticks: { show: false } };
		return new uPlot({
			width: 300, height: HEIGHT, ms: 1, padding: [16, 4, 0, 0],
			legend: { show: false },
			cursor: { y: false, drag: { x: false }, points: { show: false } },
			scales: { y: { range: (plot, min, max) => [0, uPlot.rangeNum(0, max || 10, 0.1, true)[1]] } },
			axes: [
				{ ...axis, size: 22, space: 100, grid: { show: false }, values: (plot, times) => times.map((it) => CLOCK.format(it)) },
				{ ...axis, size: 52, space: 24, grid: { width: 1, stroke: () => this.#color('--border') }, values: (plot, ticks) => ticks.map((it) => it && format(it)) },
			],
			series: [{}, ...series.map(({ color, filled, dashed }) => ({
				width: 1.5, points: { show: false, filter: isolatedPoints, size: 4, width: 0, fill: () => this.#color(color) },
				dash: dashed ? [4, 3].map((length) => length * devicePixelRatio) : undefined,
				stroke: () => this.#color(color), fill: filled ? () => this.#color('--accent-soft') : undefined,
			}))],
			hooks: { draw: [(plot) => this.#drawMarks(plot)], setCursor: [() => this.#showValues()] },
		}, [[]], this.#canvas);
	}

	#drawMarks(plot) {
		const { ctx, bbox } = plot;
		const marks = this.#marks.filter((mark) => mark.time >= plot.scales.x.min && mark.time <= plot.scales.x.max)
			.map((mark) => ({ ...mark, x: Math.round(plot.valToPos(mark.time, 'x', true)) + 0.5 }));
		ctx.save();
		ctx.strokeStyle = ctx.fillStyle = this.#color('--text-muted');
		ctx.lineWidth = devicePixelRatio;
		ctx.font = this.#font(devicePixelRatio);
		ctx.textAlign = 'right';
		ctx.textBaseline = 'top';
		ctx.setLineDash([2 * devicePixelRatio, 3 * devicePixelRatio]);
		let label;
		marks.forEach(({ x, ...mark }, index) => {
			ctx.beginPath();
			ctx.moveTo(x, 0);
			ctx.lineTo(x, bbox.top + bbox.height);
			ctx.stroke();
			// The marks come newest first. Those that are close together share the label of the newest
			label ??= mark.label;
			if (!(x - marks[index + 1]?.x < ctx.measureText(label).width + 8 * devicePixelRatio)) {
				ctx.fillText(label, x - 4 * devicePixelRatio, devicePixelRatio);
				label = undefined;
			}
		});
		ctx.restore();
	}

	/** Shows the values under the pointer, or else the latest ones. */
	#showValues() {
		const pointed = this.#samples[this.#plot?.cursor.idx];
		const sample = pointed ?? this.#samples.at(-1) ?? {};
		patch(this.#readout, pointed && time(pointed.time), this.#options.series.map(({ label, value, dashed }) =>
			el('span', el('span.swatch', { class: dashed && 'dashed' }),
				value(sample) !== undefined && el('strong.num', this.#options.format(value(sample))), ` ${label}`)));
	}

	/** A canvas understands neither CSS variables nor light-dark(), so let the browser resolve them. */
	#color(variable) {
		if (!this.#colors[variable]) {
			const probe = document.body.appendChild(el('span'));
			probe.style.color = `var(${variable})`;
			this.#colors[variable] = getComputedStyle(probe).color;
			probe.remove();
		}
		return this.#colors[variable];
	}

	#font(scale = 1) {
		return `${11 * scale}px ${getComputedStyle(document.body).fontFamily}`;
	}

}
