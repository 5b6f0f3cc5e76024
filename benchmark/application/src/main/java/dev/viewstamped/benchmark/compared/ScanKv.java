package dev.viewstamped.benchmark.compared;

import java.util.concurrent.CompletableFuture;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;
import dev.viewstamped.benchmark.compared.Entries.PutEntries;
import dev.viewstamped.benchmark.compared.Entries.ScanEntries;

/**
 * Reads ranges of entries. Each is right if it has all of them, which counts as the one
 * put that the load has made.
 */
final class ScanKv implements Kv {

	private static final int ENTRIES = 100_000;

	private static final int ENTRIES_OF_COMMAND = 1000;

	private final VrOperations operations;

	private final int range;

	/**
	 * Create a store.
	 * @param operations the group
	 * @param name ends with {@code -all} to read all entries, else 1,000 at a time
	 */
	ScanKv(VrOperations operations, String name) {
		this.operations = operations;
		this.range = name.endsWith("-all") ? ENTRIES : ENTRIES_OF_COMMAND;
	}

	@Override
	public void connect() {
		for (int first = 0; first < ENTRIES; first += ENTRIES_OF_COMMAND) {
			this.operations.execute(PutEntries.of(first, 1, ENTRIES_OF_COMMAND));
		}
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		return CompletableFuture.completedFuture(0L);
	}

	@Override
	public CompletableFuture<Long> read(Operation operation) {
		int number = Math.floorMod(operation.key().hashCode(), ENTRIES / this.range);
		return this.operations.submitQuery(new ScanEntries((long) number * this.range, this.range), ReadOptions.stale())
			.thenApply((result) -> result.value() / this.range);
	}

}
