package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares the CPU time of an operation with that of a floor, in one JVM.
 */
enum CpuCost {

	/** A command on an order, beside plain Jackson. */
	ORDER("order-cost", "orders.OrderCosts"),

	/** A hit of a cached method with two parameters, beside Spring's Caffeine cache. */
	CACHE_HIT("cache-hit", "cache.CacheCosts");

	static final String FLOOR = "floor";

	private static final int LINE_SECONDS = 300;

	private final String lineup;

	private final String main;

	CpuCost(String lineup, String main) {
		this.lineup = lineup;
		this.main = "dev.viewstamped.benchmark." + main;
	}

	static CpuCost named(String lineup) {
		return Stream.of(values()).filter((cost) -> cost.lineup.equals(lineup)).findFirst().orElse(null);
	}

	String lineup() {
		return this.lineup;
	}

	void measure(Options options, Results results) throws IOException, InterruptedException {
		List<String> command = Jvm.command(options.systems().resolve("micro"));
		command.addAll(options.flags());
		command.add(this.main);
		Path log = Files.createDirectories(options.output().resolve("logs")).resolve(this.lineup + ".log");
		// The floor comes first, because the first row is the reference
		Map<String, List<Double>> costs = new LinkedHashMap<>(Map.of(FLOOR, new ArrayList<>()));
		try (Child child = new Child(command, log)) {
			for (String line = child.await("", LINE_SECONDS); !line.equals("done"); line = child.await("",
					LINE_SECONDS)) {
				String[] words = line.split(" ");
				if (!words[0].equals("cost")) {
					throw new IllegalStateException(
							"The process printed '%s' instead of a cost; its log is %s".formatted(line, log));
				}
				costs.computeIfAbsent(words[1], (name) -> new ArrayList<>()).add(Double.valueOf(words[2]));
			}
		}
		costs.forEach((name, micros) -> {
			for (int round = 0; round < micros.size(); round++) {
				results.add(new Series(this.lineup, name, 0), round + 1, Metric.COST, micros.get(round));
			}
		});
	}

}
