package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.run.BarChart.Bar;
import dev.viewstamped.benchmark.run.BarChart.Panel;

/**
 * The charts of the standard lineups.
 */
final class Charts {

	private static final String OURS = "This library";

	private static final String PLAIN = "client";

	private static final Map<String, String> LABELS = Map.ofEntries(Map.entry(PLAIN, OURS),
			Map.entry("client-durable", OURS), Map.entry(ShopRows.OURS, OURS), Map.entry(ShopRows.REFERENCE, "Redis"),
			Map.entry(ShopRows.HAZELCAST, "Hazelcast"), Map.entry(ShopRows.PUB_SUB, "Redis, pub/sub lock"),
			Map.entry("jgroups-raft-json", "jgroups-raft, JSON"), Map.entry("sofajraft", "SOFAJRaft"),
			Map.entry("sofajraft-durable", "SOFAJRaft"), Map.entry("ratis-durable", "Ratis"),
			Map.entry("client-tls", "TLS"), Map.entry("client-listeners", "50 listeners and a slow one"),
			Map.entry("client-1m", "1,000,000 keys"), Map.entry("order-record", "Order as a record"),
			Map.entry("order-class", "Order as a mutable class"), Map.entry(CpuCost.FLOOR, "Plain Jackson"),
			Map.entry("record", "Order as a record"), Map.entry("class", "Order as a mutable class"));

	private final Results results;

	Charts(Results results) {
		this.results = results;
	}

	/**
	 * Draw every chart for which there are results.
	 * @return the SVG files
	 */
	List<Path> draw(Path directory) throws IOException {
		List<Panel> memory = throughput(Plan.MEMORY, "In memory");
		List<Panel> durable = throughput(Plan.DURABLE, "Synced to disk");
		Map<String, BarChart> charts = Map.of(Plan.JOBS,
				new BarChart("Jobs per second in a shop with three instances and 32 clients (more is better)", jobs()),
				"overview",
				new BarChart("Commands per second on three replicas (more is better)", List.of(memory, durable)),
				"memory", new BarChart("Commands per second in memory mode (more is better)", List.of(memory)),
				"durable", new BarChart("Commands per second in durable mode (more is better)", List.of(durable)),
				"production",
				new BarChart("Throughput with the features and values of production (more is better)",
						List.of(production())),
				CpuCost.ORDER.lineup(),
				new BarChart("CPU time to replace a line of an order (less is better)", List.of(orderCost())),
				Overload.NAME,
				new BarChart("Successful commands per second, by offered load (more is better)", List.of(overload())),
				FullState.NAME,
				new BarChart("Milliseconds of a call to a full state, at 1,000 calls a second (less is better)",
						fullState()));
		List<Path> files = new ArrayList<>();
		for (Map.Entry<String, BarChart> chart : charts.entrySet()) {
			Path file = Files.createDirectories(directory).resolve(chart.getKey() + ".svg");
			Files.deleteIfExists(file);
			if (chart.getValue().columns().stream().noneMatch(List::isEmpty)) {
				chart.getValue().write(file);
				files.add(file);
			}
		}
		return files;
	}

	private List<Panel> throughput(String lineup, String mode) {
		Map<Integer, List<Bar>> bars = new TreeMap<>();
		for (Series series : this.results.series(lineup)) {
			bars.computeIfAbsent(series.clients(), (clients) -> new ArrayList<>())
				.add(new Bar(label(series), this.results.figure(series, Metric.THROUGHPUT),
						label(series).equals(OURS)));
		}
		return bars.entrySet()
			.stream()
			.map((entry) -> new Panel(mode + ", " + clients(entry.getKey()), entry.getValue()))
			.toList();
	}

	/**
	 * Return the sessions and the rate limit in one column, and the locks and the cache
	 * in another.
	 */
	private List<List<Panel>> jobs() {
		List<Panel> panels = new ArrayList<>();
		ShopRows.JOBS.forEach((job,
				title) -> panels.add(new Panel(title,
						this.results.series(Plan.JOBS)
							.stream()
							.filter((series) -> series.clients() > 1 && ShopRows.jobOf(series.row()).equals(job)
									&& !ShopRows.systemOf(series.row()).equals(ShopRows.FLOOR))
							.map((series) -> new Bar(label(series), this.results.figure(series, Metric.THROUGHPUT),
									label(series).equals(OURS)))
							.toList())));
		panels.add(new Panel("Cache hits in one thread, millions",
				this.results.series(CpuCost.CACHE_HIT.lineup())
					.stream()
					.sorted(Comparator.comparing((series) -> series.row().equals(CpuCost.FLOOR)))
					.map((series) -> new Bar(series.row().equals(CpuCost.FLOOR) ? "Local Caffeine" : OURS,
							this.results.figure(series, Metric.COST).reciprocal(), !series.row().equals(CpuCost.FLOOR)))
					.toList()));
		panels.removeIf((panel) -> panel.bars().isEmpty());
		int half = (panels.size() + 1) / 2;
		return List.of(panels.subList(0, half), panels.subList(half, panels.size()));
	}

	private List<Panel> production() {
		List<Bar> bars = Stream.of(Plan.FEATURES, Plan.VALUES)
			.flatMap((lineup) -> this.results.series(lineup).stream().sorted(Comparator.comparing(Charts::label)))
			.filter((series) -> !series.row().equals(PLAIN))
			.map((series) -> new Bar(label(series) + ", " + clients(series.clients()),
					this.results.ratio(series, List.of(PLAIN), Metric.THROUGHPUT), true))
			.filter((bar) -> !bar.figure().isEmpty())
			.toList();
		if (bars.isEmpty()) {
			return List.of();
		}
		Figure one = new Figure();
		one.add(1);
		return List.of(new Panel("Commands per second, relative to the plain setup with as many clients",
				Stream.concat(Stream.of(new Bar("Plain setup", one, false)), bars.stream()).toList()));
	}

	private List<Panel> orderCost() {
		List<Series> all = this.results.series(CpuCost.ORDER.lineup());
		if (all.isEmpty()) {
			return List.of();
		}
		return List.of(costs("Microseconds per command", all, (series) -> this.results.figure(series, Metric.COST)),
				costs("Relative to plain Jackson in the same turn", all,
						(series) -> this.results.ratio(series, List.of(CpuCost.FLOOR), Metric.COST)));
	}

	private List<Panel> overload() {
		List<Bar> bars = this.results.series(Overload.NAME)
			.stream()
			.map((series) -> new Bar(series.row(), this.results.figure(series, Metric.THROUGHPUT), true))
			.toList();
		return bars.isEmpty() ? List.of() : List.of(new Panel("A handler of %d ms, of which %d fit into a second"
			.formatted(Overload.HANDLER_MILLIS, Overload.CAPACITY), bars));
	}

	private List<List<Panel>> fullState() {
		if (this.results.series(FullState.NAME).isEmpty()) {
			return List.of(List.of());
		}
		return List.of(List.of(latency("Median", Metric.P50), latency("99th percentile", Metric.P99)),
				List.of(latency("99.9th percentile", Metric.P999), latency("Longest", Metric.LONGEST)));
	}

	private Panel latency(String title, Metric metric) {
		return new Panel(title,
				this.results.series(FullState.NAME)
					.stream()
					.map((series) -> new Bar(label(series),
							this.results.figure(series, metric).dividedBy((metric == Metric.LONGEST) ? 1 : 1000),
							label(series).equals(OURS)))
					.toList());
	}

	private static Panel costs(String title, List<Series> all, Function<Series, Figure> figure) {
		return new Panel(title,
				all.stream()
					.map((series) -> new Bar(label(series), figure.apply(series), !series.row().equals(CpuCost.FLOOR)))
					.toList());
	}

	private static String label(Series series) {
		return LABELS.getOrDefault(ShopRows.systemOf(series.row()), series.row());
	}

	private static String clients(int number) {
		return number + ((number == 1) ? " client" : " clients");
	}

}
