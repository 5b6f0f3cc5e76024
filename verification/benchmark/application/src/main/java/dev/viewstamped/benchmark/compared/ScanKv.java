package dev.viewstamped.benchmark.compared;

import java.util.concurrent.CompletableFuture;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;
import dev.viewstamped.benchmark.compared.Entries.PutEntries;
import dev.viewstamped.benchmark.compared.Entries.ScanEntries;

/**
 * Scans ranges of entries. A scan that finds all its entries returns 1, which matches the
 * single put that the load made for each key.
 */
final class ScanKv implements Kv {

	private static final int ENTRIES = 100_000;

	private static final int ENTRIES_PER_COMMAND = 1000;

	private final VrOperations operations;

	private final int range;

	/**
	 * Create an instance.
	 * @param operations the operations of the group
	 * @param name the row name; with the suffix {@code -all} a scan reads all entries,
	 * and otherwise 1,000
	 */
	ScanKv(VrOperations operations, String name) {
		this.operations = operations;
		this.range = name.endsWith("-all") ? ENTRIES : ENTRIES_PER_COMMAND;
	}

	@Override
	public boolean isReusable() {
		return true;
	}

	@Override
	public void connect() {
		for (int first = 0; first < ENTRIES; first += ENTRIES_PER_COMMAND) {
			this.operations.execute(PutEntries.of(first, 1, ENTRIES_PER_COMMAND));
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
