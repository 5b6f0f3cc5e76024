package dev.viewstamped.benchmark.orders;

import java.math.BigDecimal;

/**
 * A line of an order.
 *
 * @param article the article number
 * @param quantity the number of items
 * @param price the price of one item
 */
public record Line(String article, int quantity, BigDecimal price) {

	/**
	 * Create a line that differs from those of the neighboring numbers.
	 * @param number any number that is not negative
	 */
	public static Line of(long number) {
		return new Line("article-" + (1000 + number % 9000), (int) (1 + number % 9),
				BigDecimal.valueOf(1000 + number % 9000, 2));
	}

}
