package dev.viewstamped.benchmark.orders;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * An order as an immutable record.
 *
 * @param id the ID
 * @param revision the number of changes
 * @param status the status
 * @param placedAt when the order was placed
 * @param lines the lines
 * @param attributes additional information
 */
public record Order(UUID id, long revision, Status status, Instant placedAt, List<Line> lines,
		Map<String, String> attributes) {

	/**
	 * The number of lines of every order.
	 */
	public static final int LINES = 8;

	private static final Instant PLACED_AT = Instant.parse("2026-03-14T09:26:53.589Z");

	/**
	 * Create an unchanged order.
	 * @param key the key from which its ID is derived
	 */
	public static Order of(String key) {
		Map<String, String> attributes = new LinkedHashMap<>();
		attributes.put("channel", "web");
		attributes.put("currency", "EUR");
		attributes.put("delivery", "express");
		return new Order(UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)), 0, Status.OPEN, PLACED_AT,
				IntStream.range(0, LINES).mapToObj(Line::of).toList(), attributes);
	}

	/**
	 * Return the next revision of this order, with one line replaced.
	 * @param index the index of the line
	 * @param line the new line
	 */
	public Order withLine(int index, Line line) {
		List<Line> changed = new ArrayList<>(this.lines);
		changed.set(index, line);
		return new Order(this.id, this.revision + 1, this.status, this.placedAt, changed, this.attributes);
	}

}
