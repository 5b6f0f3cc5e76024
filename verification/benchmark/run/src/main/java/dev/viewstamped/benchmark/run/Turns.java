package dev.viewstamped.benchmark.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.benchmark.CpuTime;
import dev.viewstamped.benchmark.LoadResult;

/**
 * Measures rows whose clusters run simultaneously and take turns under load for a few
 * seconds each. The speed of a shared machine varies by a third within minutes, which
 * would dominate the ratios if the rows ran one after the other.
 */
final class Turns {

	private static final double NANOS_PER_SECOND = 1e9;

	private final Options options;

	private final List<Entrant> entrants = new ArrayList<>();

	Turns(Options options) {
		this.options = options;
	}

	/**
	 * Add a row.
	 * @param cluster the processes, which rows may share
	 * @param row the workload
	 * @param clients the numbers of clients to measure
	 * @param results receives each measurement
	 */
	void add(Cluster cluster, Row row, List<Integer> clients, Consumer<Turn> results) {
		this.entrants.add(new Entrant(cluster, row, clients, results));
	}

	/**
	 * Take all turns. The rows follow each other directly for each number of clients, and
	 * in reverse order in every other turn, so that a drift favors none of them.
	 */
	void take() throws InterruptedException {
		List<Integer> numbers = this.entrants.stream()
			.flatMap((entrant) -> entrant.clients().stream())
			.distinct()
			.sorted()
			.toList();
		List<Entrant> order = new ArrayList<>(this.entrants);
		for (int turn = 1; turn <= this.options.turns(); turn++) {
			for (int clients : numbers) {
				for (Entrant entrant : order) {
					if (entrant.clients().contains(clients)) {
						measure(entrant, clients, turn);
					}
				}
			}
			Collections.reverse(order);
		}
	}

	private void measure(Entrant entrant, int clients, int turn) throws InterruptedException {
		Cluster cluster = entrant.cluster();
		List<Long> others = this.entrants.stream()
			.map(Entrant::cluster)
			.distinct()
			.filter((other) -> other != cluster)
			.flatMap((other) -> other.pids().stream())
			.toList();
		double cpuSeconds = CpuTime.seconds(others);
		long start = System.nanoTime();
		cluster.use(entrant.row());
		LoadResult result = cluster.load(clients, this.options.warmupSeconds(), this.options.seconds());
		double waitingCores = (CpuTime.seconds(others) - cpuSeconds) * NANOS_PER_SECOND / (System.nanoTime() - start);
		cluster.checkAlive();
		entrant.results().accept(new Turn(turn, clients, result, waitingCores));
		cluster.awaitIdle();
	}

	/**
	 * One measurement of one row.
	 *
	 * @param number the number of the turn, from 1
	 * @param clients the number of clients
	 * @param result the result
	 * @param waitingCores the number of cores that the waiting clusters used meanwhile
	 */
	record Turn(int number, int clients, LoadResult result, double waitingCores) {

	}

	private record Entrant(Cluster cluster, Row row, List<Integer> clients, Consumer<Turn> results) {

	}

}
