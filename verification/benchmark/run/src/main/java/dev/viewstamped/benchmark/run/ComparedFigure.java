package dev.viewstamped.benchmark.run;

import java.util.List;

/**
 * One metric for both builds. One of the builds may have no value.
 */
final class ComparedFigure {

	static final List<String> HEADINGS = List.of("row", "figure", "before", "after", "ratio", "limit", "held");

	private final String row;

	private final String name;

	private final Limit limit;

	private final Figure before = new Figure();

	private final Figure after = new Figure();

	/** The ratios of adjacent measurements. */
	private final Figure ratios = new Figure();

	/** The first measurement of a pair that is not complete yet. */
	private double unpaired = Double.NaN;

	ComparedFigure(String row, String name, Limit limit) {
		this.row = row;
		this.name = name;
		this.limit = limit;
	}

	String row() {
		return this.row;
	}

	void add(Build build, double value) {
		((build == Build.BEFORE) ? this.before : this.after).add(value);
		if (Double.isNaN(this.unpaired)) {
			this.unpaired = value;
		}
		else {
			double ratio = (build == Build.AFTER) ? value / this.unpaired : this.unpaired / value;
			// Two counts of zero are equal, too
			this.ratios.add((value == this.unpaired) ? 1 : ratio);
			this.unpaired = Double.NaN;
		}
	}

	/**
	 * Return the table cells, one per heading.
	 */
	List<String> texts() {
		boolean both = !this.before.isEmpty() && !this.after.isEmpty();
		return List.of(this.row, this.name, this.before.toString(), this.after.toString(),
				both ? this.ratios.toString() : "", this.limit.toString(),
				(both && this.limit != Limit.NONE) ? (this.limit.holds(this.ratios.median()) ? "yes" : "no") : "");
	}

}
