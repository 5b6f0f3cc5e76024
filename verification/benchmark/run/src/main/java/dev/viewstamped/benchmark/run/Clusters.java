package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The clusters that run simultaneously, each on its own ports. Rows with the same setup
 * share a cluster.
 */
final class Clusters implements AutoCloseable {

	private final List<Running> running = new ArrayList<>();

	/**
	 * Return a cluster that has had a burn-in with a row, and start it if necessary.
	 * @param row the row
	 * @param options the build and the options
	 * @param clients the numbers of clients that will be measured
	 */
	Cluster warm(Row row, Options options, List<Integer> clients) throws IOException, InterruptedException {
		Running found = find(row, options);
		if (found.warmRows().add(row.burnIn())) {
			found.cluster().use(row.burnIn());
			found.cluster().burnIn(clients);
		}
		return found.cluster();
	}

	/**
	 * Return a cluster for a row without a burn-in, and start it if necessary.
	 */
	Cluster start(Row row, Options options) throws IOException, InterruptedException {
		return find(row, options).cluster();
	}

	private Running find(Row row, Options options) throws IOException, InterruptedException {
		Running found = this.running.stream()
			.filter((candidate) -> candidate.systems().equals(options.systems())
					&& candidate.setup().equals(row.setup()))
			.findFirst()
			.orElse(null);
		if (found == null) {
			int slot = freeSlot();
			found = new Running(row.setup(), options.systems(), slot,
					new Cluster(row, options.withPortPlus(slot * Cluster.PORTS)), new HashSet<>());
			this.running.add(found);
		}
		return found;
	}

	private int freeSlot() {
		List<Integer> used = this.running.stream().map(Running::slot).toList();
		return IntStream.rangeClosed(0, used.size()).filter((slot) -> !used.contains(slot)).findFirst().orElseThrow();
	}

	/**
	 * Stop the clusters that none of the given rows uses.
	 */
	void retain(List<Row> rows) throws IOException {
		for (Running candidate : List.copyOf(this.running)) {
			if (rows.stream().map(Row::setup).noneMatch(candidate.setup()::equals)) {
				this.running.remove(candidate);
				candidate.cluster().close();
			}
		}
	}

	@Override
	public void close() throws IOException {
		retain(List.of());
	}

	private record Running(Object setup, Path systems, int slot, Cluster cluster, Set<Row> warmRows) {

	}

}
