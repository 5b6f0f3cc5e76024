package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Measures the CPU that the shop uses for a few requests a second, on this library and on
 * Redis at the same time. The figures include Redis's server, and leave out the JIT
 * compilers and the load generator.
 */
final class LightTraffic {

	static final String NAME = "light";

	private static final List<Function<String, Row>> SYSTEMS = List.of(ShopRows::redis, ShopRows::ours);

	private static final List<Integer> REQUESTS_PER_SECOND = List.of(100, 10, 1);

	private static final int BURN_IN_REQUESTS = 27_000;

	private static final int BURN_IN_CLIENTS = 4;

	private static final int SECONDS = 20;

	private LightTraffic() {
	}

	static void measure(Options options, Results results) throws IOException, InterruptedException {
		try (Clusters clusters = new Clusters()) {
			for (Function<String, Row> system : SYSTEMS) {
				Cluster shop = clusters.start(system.apply("browse"), options);
				for (double requests = 0; requests < BURN_IN_REQUESTS;) {
					requests += shop.load(BURN_IN_CLIENTS, 0, 1).throughput();
				}
			}
			for (int round = 1; round <= options.rounds(); round++) {
				for (int rate : REQUESTS_PER_SECOND) {
					List<Turn> turns = new ArrayList<>();
					for (Function<String, Row> system : SYSTEMS) {
						Row row = system.apply("browse-" + rate);
						turns.add(Turn.start(row, clusters.start(row, options)));
					}
					TimeUnit.SECONDS.sleep(SECONDS);
					for (Turn turn : turns) {
						results.add(new Series(NAME, turn.row.name(), 0), round, Metric.LOADED_MILLICORES,
								turn.millicores());
					}
					for (Turn turn : turns) {
						Trials.verify(turn.shop.awaitLoad(), 1);
					}
				}
			}
		}
	}

	private record Turn(Row row, Cluster shop, ThreadCounter all, ThreadCounter compilers, long startNanos) {

		static Turn start(Row row, Cluster shop) throws IOException, InterruptedException {
			shop.use(row);
			shop.startLoad(1, 1, SECONDS + SYSTEMS.size());
			return new Turn(row, shop, ThreadCounter.cpuNanos(shop.replicaPids()),
					ThreadCounter.compilerNanos(shop.replicaPids()), System.nanoTime());
		}

		double millicores() throws IOException {
			return 1e3 * (this.all.increase() - this.compilers.increase()) / (System.nanoTime() - this.startNanos);
		}

	}

}
