package dev.viewstamped.faults;

import java.awt.Color;
import java.awt.Font;
import java.awt.Rectangle;
import java.awt.geom.Ellipse2D;
import java.io.IOException;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import dev.viewstamped.faults.LedgerHistory.Outcome;
import dev.viewstamped.faults.LedgerHistory.Write;
import dev.viewstamped.faults.Nemesis.Fault;
import dev.viewstamped.faults.Nemesis.Kind;
import org.jfree.chart.ChartUtils;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.LegendItem;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.axis.LogAxis;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTickUnit;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYDotRenderer;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

/**
 * Draws the latency of each write over the time of a run, with a band for each fault.
 *
 * @param title the title
 * @param startNanos the start of the run
 * @param writes the writes, of which those that overload the group or reach no process
 * are left out
 * @param faults the faults
 */
record LatencyChart(String title, long startNanos, List<Write> writes, List<Fault> faults) {

	private static final Font FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 18);

	private static final Map<Outcome, Color> DOTS = new EnumMap<>(Map.of(Outcome.ACKNOWLEDGED, new Color(0x1F5FA8),
			Outcome.REFUSED, new Color(0xE07B00), Outcome.UNKNOWN, new Color(0xC4002F)));

	private static final Map<Kind, Color> BANDS = new EnumMap<>(
			Map.of(Kind.KILL, new Color(0xF4B6B6), Kind.PAUSE, new Color(0xD5C2F0), Kind.PARTITION, new Color(0xC9CDD2),
					Kind.OVERLOAD, new Color(0xFAE39A), Kind.ROLLOUT, new Color(0xB9E4C2)));

	void write(Path file) throws IOException {
		XYSeriesCollection dataset = new XYSeriesCollection();
		XYDotRenderer dots = new XYDotRenderer();
		dots.setDotWidth(3);
		dots.setDotHeight(3);
		XYPlot plot = new XYPlot(dataset, timeAxis(), latencyAxis(), dots);
		LegendItemCollection legend = new LegendItemCollection();
		DOTS.forEach((outcome, color) -> {
			XYSeries series = series(outcome);
			dots.setSeriesPaint(dataset.getSeriesCount(), color);
			dataset.addSeries(series);
			legend.add(new LegendItem(String.format(Locale.ROOT, "%s (%,d)  ", nameOf(outcome), series.getItemCount()),
					"", "", "", new Ellipse2D.Double(-4, -4, 8, 8), color));
		});
		BANDS.forEach((kind, color) -> legend
			.add(new LegendItem(nameOf(kind) + "  ", "", "", "", new Rectangle(-8, -8, 16, 16), color)));
		for (Fault fault : this.faults) {
			IntervalMarker band = new IntervalMarker(minutes(fault.startNanos()), minutes(fault.endNanos()),
					BANDS.get(fault.kind()));
			band.setOutlinePaint(null);
			plot.addDomainMarker(band, Layer.BACKGROUND);
		}
		plot.setFixedLegendItems(legend);
		plot.setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
		plot.setDomainGridlinesVisible(false);
		JFreeChart chart = new JFreeChart(this.title, FONT.deriveFont(Font.BOLD, 22), plot, true);
		chart.setBackgroundPaint(Color.WHITE);
		chart.setPadding(new RectangleInsets(12, 12, 12, 24));
		chart.getLegend().setItemFont(FONT);
		ChartUtils.saveChartAsPNG(file.toFile(), chart, 1600, 640);
	}

	private XYSeries series(Outcome outcome) {
		XYSeries series = new XYSeries(outcome, false);
		this.writes.stream()
			.filter((write) -> write.outcome() == outcome && !write.slow())
			.forEach((write) -> series.add(minutes(write.startNanos()), (write.endNanos() - write.startNanos()) / 1e6,
					false));
		return series;
	}

	private double minutes(long nanos) {
		return (nanos - this.startNanos) / 60e9;
	}

	private static NumberAxis timeAxis() {
		NumberAxis axis = new NumberAxis("Minutes");
		axis.setLowerMargin(0);
		axis.setUpperMargin(0);
		axis.setLabelFont(FONT);
		axis.setTickLabelFont(FONT);
		return axis;
	}

	private static LogAxis latencyAxis() {
		LogAxis axis = new LogAxis("Latency of a write over HTTP (ms)");
		axis.setRange(0.2, 40_000);
		axis.setTickUnit(new NumberTickUnit(1));
		axis.setNumberFormatOverride(NumberFormat.getNumberInstance(Locale.ROOT));
		axis.setLabelFont(FONT);
		axis.setTickLabelFont(FONT);
		return axis;
	}

	private static String nameOf(Enum<?> value) {
		return value.name().toLowerCase(Locale.ROOT);
	}

}
