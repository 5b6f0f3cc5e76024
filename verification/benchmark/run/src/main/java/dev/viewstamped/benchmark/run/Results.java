package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The raw figures of all turns of a run. The report and the charts are derived from them
 * alone.
 */
final class Results {

	private static final String COMMENT = "# ";

	private static final String HEADER = "lineup,row,clients,turn,metric,value";

	private final String description;

	private final Map<Series, Map<Metric, Map<Integer, Double>>> values = new LinkedHashMap<>();

	/**
	 * Create empty results.
	 * @param description one line about the machine and the options
	 */
	Results(String description) {
		this.description = description;
	}

	static Results read(Path file) throws IOException {
		List<String> lines = Files.readAllLines(file);
		if (lines.size() < 2 || !lines.get(0).startsWith(COMMENT) || !lines.get(1).equals(HEADER)) {
			throw new IOException(file + " is not a 'turns.csv' that the benchmark wrote");
		}
		Results results = new Results(lines.get(0).substring(COMMENT.length()));
		for (String line : lines.subList(2, lines.size())) {
			String[] fields = line.split(",");
			results.add(new Series(fields[0], fields[1], Integer.parseInt(fields[2])), Integer.parseInt(fields[3]),
					Metric.valueOf(fields[4]), Double.parseDouble(fields[5]));
		}
		return results;
	}

	void write(Path file) throws IOException {
		List<String> lines = new ArrayList<>(List.of(COMMENT + this.description, HEADER));
		this.values.forEach((series, metrics) -> metrics
			.forEach((metric, turns) -> turns.forEach((turn, value) -> lines.add(String.format(Locale.ROOT,
					"%s,%s,%d,%d,%s,%.3f", series.lineup(), series.row(), series.clients(), turn, metric, value)))));
		Files.write(file, lines);
	}

	/**
	 * Add a value, unless it is NaN, which means that this machine cannot measure it.
	 */
	void add(Series series, int turn, Metric metric, double value) {
		if (Double.isNaN(value)) {
			return;
		}
		this.values.computeIfAbsent(series, (key) -> new EnumMap<>(Metric.class))
			.computeIfAbsent(metric, (key) -> new TreeMap<>())
			.put(turn, value);
	}

	String description() {
		return this.description;
	}

	List<Series> series() {
		return List.copyOf(this.values.keySet());
	}

	List<Series> series(String lineup) {
		return series().stream().filter((series) -> series.lineup().equals(lineup)).toList();
	}

	Figure figure(Series series, Metric metric) {
		Figure figure = new Figure();
		turns(series, metric).values().forEach(figure::add);
		return figure;
	}

	/**
	 * Return, for each turn, the value of a series over the highest value of other rows
	 * in the same turn.
	 * @return the ratios, which are empty if none of the other rows was measured
	 */
	Figure ratio(Series series, List<String> others, Metric metric) {
		Figure ratios = new Figure();
		turns(series, metric).forEach((turn, value) -> others.stream()
			.map((other) -> turns(series.withRow(other), metric).get(turn))
			.filter(Objects::nonNull)
			.max(Comparator.naturalOrder())
			.ifPresent((best) -> ratios.add(value / best)));
		return ratios;
	}

	/**
	 * Return whether any operation failed or had a wrong result.
	 */
	boolean hasFailures() {
		return series().stream()
			.anyMatch((series) -> figure(series, Metric.ERRORS).sum() + figure(series, Metric.WRONG).sum() > 0);
	}

	private Map<Integer, Double> turns(Series series, Metric metric) {
		return this.values.getOrDefault(series, Map.of()).getOrDefault(metric, Map.of());
	}

}
