package dev.viewstamped.benchmark.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The values of one metric across all turns or rounds.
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

	double min() {
		return this.values.get(0);
	}

	double max() {
		return this.values.get(this.values.size() - 1);
	}

	double sum() {
		return this.values.stream().mapToDouble(Double::doubleValue).sum();
	}

	Figure reciprocal() {
		Figure reciprocal = new Figure();
		this.values.forEach((value) -> reciprocal.add(1 / value));
		return reciprocal;
	}

	Figure dividedBy(double divisor) {
		Figure divided = new Figure();
		this.values.forEach((value) -> divided.add(value / divisor));
		return divided;
	}

	double median() {
		int middle = this.values.size() / 2;
		return (this.values.size() % 2 == 1) ? this.values.get(middle)
				: (this.values.get(middle - 1) + this.values.get(middle)) / 2;
	}

	/**
	 * Return the median, followed by the minimum and maximum in parentheses if they
	 * differ.
	 */
	@Override
	public String toString() {
		if (isEmpty()) {
			return "";
		}
		String median = text(median());
		return (min() == max()) ? median : "%s (%s..%s)".formatted(median, text(min()), text(max()));
	}

	private static String text(double value) {
		return String.format(Locale.ROOT, (value < 10) ? "%.2f" : (value < 100) ? "%.1f" : "%,.0f", value);
	}

}
