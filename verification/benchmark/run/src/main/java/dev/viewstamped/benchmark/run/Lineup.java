package dev.viewstamped.benchmark.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Rows that take turns, so that their figures can be compared. The first row is the
 * reference.
 *
 * @param name the name
 * @param clients the numbers of clients to measure, by row
 */
record Lineup(String name, Map<Row, List<Integer>> clients) {

	Lineup(String name) {
		this(name, new LinkedHashMap<>());
	}

	Lineup with(Row row, List<Integer> numbers) {
		this.clients.put(row, numbers);
		return this;
	}

	List<Row> rows() {
		return List.copyOf(this.clients.keySet());
	}

}
