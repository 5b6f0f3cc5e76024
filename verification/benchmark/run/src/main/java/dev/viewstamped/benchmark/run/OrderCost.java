package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the comparison of the CPU time of a command on an order with that of plain
 * Jackson.
 */
final class OrderCost {

	static final String NAME = "order-cost";

	static final String FLOOR = "floor";

	private static final String MAIN = "dev.viewstamped.benchmark.orders.OrderCosts";

	private static final int LINE_SECONDS = 300;

	private OrderCost() {
	}

	static void measure(Options options, Results results) throws IOException, InterruptedException {
		List<String> command = Jvm.command(options.systems().resolve("micro"));
		command.addAll(options.flags());
		command.add(MAIN);
		Path log = Files.createDirectories(options.output().resolve("logs")).resolve(NAME + ".log");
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
				results.add(new Series(NAME, name, 0), round + 1, Metric.COST, micros.get(round));
			}
		});
	}

}
