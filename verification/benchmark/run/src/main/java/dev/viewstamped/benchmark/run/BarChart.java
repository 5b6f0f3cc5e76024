package dev.viewstamped.benchmark.run;

import java.awt.Color;
import java.awt.Dimension;
import java.awt.Font;
import java.awt.Paint;
import java.awt.Rectangle;
import java.awt.RenderingHints;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.apache.batik.svggen.SVGGraphics2D;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.AxisSpace;
import org.jfree.chart.axis.CategoryAxis;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.labels.ItemLabelAnchor;
import org.jfree.chart.labels.ItemLabelPosition;
import org.jfree.chart.labels.StandardCategoryItemLabelGenerator;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.PlotOrientation;
import org.jfree.chart.renderer.category.BarRenderer;
import org.jfree.chart.renderer.category.IntervalBarRenderer;
import org.jfree.chart.renderer.category.StandardBarPainter;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.HorizontalAlignment;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.category.CategoryDataset;
import org.jfree.data.category.DefaultCategoryDataset;
import org.jfree.data.category.DefaultIntervalCategoryDataset;
import org.w3c.dom.Element;

/**
 * An image with panels of horizontal bars. Each panel has its own linear scale from zero,
 * and each bar shows the median and the range of a figure.
 *
 * @param title the title
 * @param columns the panels of each column, from top to bottom
 */
record BarChart(String title, List<List<Panel>> columns) {

	private static final String NOTE = "Bars are medians. Lines and parentheses show the range of the turns. Each panel has its own scale.";

	private static final Font FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 12);

	private static final Color TEXT = new Color(0x1F2328);

	private static final Color OURS = new Color(0x5BA3E8);

	private static final Color OTHER = new Color(0xB8C0C8);

	private static final int WIDTH = 960;

	private static final int MARGIN = 12;

	private static final int TITLE_HEIGHT = 56;

	private static final int PANEL_HEIGHT = 44;

	private static final int BAR_HEIGHT = 26;

	/** The width that is reserved for the text after the longest bar. */
	private static final int VALUE_WIDTH = 190;

	void write(Path file) throws IOException {
		int panelHeight = PANEL_HEIGHT
				+ BAR_HEIGHT * panels().mapToInt((panel) -> panel.bars().size()).max().orElseThrow();
		int height = TITLE_HEIGHT + panelHeight * this.columns.stream().mapToInt(List::size).max().orElseThrow();
		int panelWidth = (WIDTH - MARGIN) / this.columns.size();
		SVGGraphics2D svg = canvas(height);
		int labelWidth = 2 * MARGIN + panels().flatMap((panel) -> panel.bars().stream())
			.mapToInt((bar) -> svg.getFontMetrics(FONT).stringWidth(bar.label()))
			.max()
			.orElseThrow();
		for (int column = 0; column < this.columns.size(); column++) {
			List<Panel> panels = this.columns.get(column);
			for (int line = 0; line < panels.size(); line++) {
				chart(panels.get(line), labelWidth, panelWidth - labelWidth - MARGIN).draw(svg, new Rectangle(
						MARGIN + column * panelWidth, TITLE_HEIGHT + line * panelHeight, panelWidth, panelHeight));
			}
		}
		Element root = svg.getRoot();
		root.setAttribute("viewBox", "0 0 %d %d".formatted(WIDTH, height));
		try (Writer out = Files.newBufferedWriter(file)) {
			svg.stream(root, out, true, false);
		}
	}

	private Stream<Panel> panels() {
		return this.columns.stream().flatMap(List::stream);
	}

	/**
	 * Create a canvas with the title on an opaque background, which keeps the text
	 * readable on dark pages.
	 */
	private SVGGraphics2D canvas(int height) throws IOException {
		try {
			SVGGraphics2D svg = new SVGGraphics2D(
					DocumentBuilderFactory.newInstance().newDocumentBuilder().newDocument());
			svg.setSVGCanvasSize(new Dimension(WIDTH, height));
			svg.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
			svg.setPaint(Color.WHITE);
			svg.fillRect(0, 0, WIDTH, height);
			svg.setPaint(TEXT);
			svg.setFont(FONT.deriveFont(Font.BOLD, 16));
			svg.drawString(this.title, MARGIN, 26);
			svg.setFont(FONT);
			svg.drawString(NOTE, MARGIN, 45);
			return svg;
		}
		catch (ParserConfigurationException ex) {
			throw new IOException("Cannot create an SVG document", ex);
		}
	}

	private static JFreeChart chart(Panel panel, int labelWidth, int plotWidth) {
		List<Bar> bars = panel.bars();
		CategoryAxis labels = new CategoryAxis();
		labels.setTickLabelFont(FONT);
		labels.setTickLabelPaint(TEXT);
		labels.setTickMarksVisible(false);
		labels.setMaximumCategoryLabelWidthRatio(1);
		NumberAxis scale = new NumberAxis();
		scale.setVisible(false);
		double max = bars.stream().mapToDouble((bar) -> bar.figure().max()).max().orElseThrow();
		scale.setRange(0, Math.max(max, 1) * plotWidth / (plotWidth - VALUE_WIDTH));
		DefaultCategoryDataset medians = new DefaultCategoryDataset();
		bars.forEach((bar) -> medians.addValue(bar.figure().median(), "median", bar.label()));
		CategoryPlot plot = new CategoryPlot(medians, labels, scale, medianRenderer(bars));
		plot.setDataset(1, ranges(bars));
		plot.setRenderer(1, rangeRenderer(bars));
		plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
		plot.setOrientation(PlotOrientation.HORIZONTAL);
		plot.setRangeGridlinesVisible(false);
		plot.setOutlineVisible(false);
		AxisSpace space = new AxisSpace();
		space.setLeft(labelWidth);
		plot.setFixedDomainAxisSpace(space);
		JFreeChart chart = new JFreeChart(null, null, plot, false);
		chart.setBackgroundPaint(null);
		TextTitle heading = new TextTitle(panel.title(), FONT.deriveFont(Font.BOLD, 13));
		heading.setPaint(TEXT);
		heading.setHorizontalAlignment(HorizontalAlignment.LEFT);
		heading.setPadding(8, 0, 0, 0);
		chart.setTitle(heading);
		return chart;
	}

	private static CategoryDataset ranges(List<Bar> bars) {
		return new DefaultIntervalCategoryDataset(new String[] { "range" },
				bars.stream().map(Bar::label).toArray(String[]::new),
				new Number[][] { bars.stream().map((bar) -> bar.figure().min()).toArray(Number[]::new) },
				new Number[][] { bars.stream().map((bar) -> bar.figure().max()).toArray(Number[]::new) });
	}

	@SuppressWarnings("serial")
	private static BarRenderer medianRenderer(List<Bar> bars) {
		return flat(new BarRenderer() {

			@Override
			public Paint getItemPaint(int series, int index) {
				return bars.get(index).ours() ? OURS : OTHER;
			}

		});
	}

	@SuppressWarnings("serial")
	private static BarRenderer rangeRenderer(List<Bar> bars) {
		BarRenderer renderer = flat(new IntervalBarRenderer());
		renderer.setSeriesPaint(0, TEXT);
		renderer.setMaximumBarWidth(2.0 / (BAR_HEIGHT * bars.size()));
		renderer.setDefaultItemLabelGenerator(new StandardCategoryItemLabelGenerator() {

			@Override
			public String generateLabel(CategoryDataset dataset, int series, int index) {
				return bars.get(index).figure().toString();
			}

		});
		renderer.setDefaultItemLabelsVisible(true);
		renderer.setDefaultItemLabelFont(FONT);
		renderer.setDefaultItemLabelPaint(TEXT);
		renderer.setDefaultPositiveItemLabelPosition(
				new ItemLabelPosition(ItemLabelAnchor.OUTSIDE3, TextAnchor.CENTER_LEFT));
		return renderer;
	}

	private static BarRenderer flat(BarRenderer renderer) {
		renderer.setBarPainter(new StandardBarPainter());
		renderer.setShadowVisible(false);
		return renderer;
	}

	/**
	 * Bars with a common scale.
	 *
	 * @param title the title, which names the unit
	 * @param bars the bars, at least one
	 */
	record Panel(String title, List<Bar> bars) {

	}

	/**
	 * One bar.
	 *
	 * @param label the label, which is unique within the panel
	 * @param figure the values
	 * @param ours whether it measures this library
	 */
	record Bar(String label, Figure figure, boolean ours) {

	}

}
