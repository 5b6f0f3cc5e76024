package dev.viewstamped.benchmark.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The values of one metric across all rounds.
 */
final class Figure {

	private final List<Double> values = new ArrayList<>();

	void add(double value) {
		this.values.add(value);
		this.values.sort(null);
	}

	boolean isEmpty() {
		return this.values.isEmpty();
	}

	double median() {
		int middle = this.values.size() / 2;
		return (this.values.size() % 2 == 1) ? this.values.get(middle)
				: (this.values.get(middle - 1) + this.values.get(middle)) / 2;
	}

	/**
	 * Return the median, followed by the minimum and maximum in parentheses if there are
	 * several values.
	 */
	@Override
	public String toString() {
		if (isEmpty()) {
			return "";
		}
		String median = text(median());
		return (this.values.size() == 1) ? median : "%s (%s..%s)".formatted(median, text(this.values.get(0)),
				text(this.values.get(this.values.size() - 1)));
	}

	private static String text(double value) {
		return String.format(Locale.ROOT, (value < 10) ? "%.2f" : (value < 100) ? "%.1f" : "%,.0f", value);
	}

}
