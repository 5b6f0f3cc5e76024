package dev.viewstamped.internal.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.spi.log.UserText;

/**
 * Aligned columns of text, in which control characters are escaped.
 */
final class Table {

	private final List<List<String>> rows = new ArrayList<>();

	Table(String... headings) {
		this.rows.add(List.of(headings));
	}

	void add(Object... cells) {
		this.rows.add(Stream.of(cells).map(UserText::of).toList());
	}

	Stream<String> lines() {
		String format = IntStream.range(0, this.rows.getFirst().size())
			.map((column) -> this.rows.stream().mapToInt((row) -> row.get(column).length()).max().orElseThrow())
			.mapToObj((width) -> "%-" + width + "s")
			.collect(Collectors.joining("  "));
		return this.rows.stream().map((row) -> format.formatted(row.toArray()).stripTrailing());
	}

}
