package dev.viewstamped.faults;

import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writes one entry of the {@link RegisterApplication} after another, at every process at
 * once, and checks in the end that the group has every entry that it acknowledged.
 */
final class CheckedWriter implements AutoCloseable {

	private final BitSet acknowledged = new BitSet();

	private final AtomicInteger keys = new AtomicInteger();

	private final CompletableFuture<Void> writing;

	private volatile boolean running = true;

	CheckedWriter(int processes) {
		this.writing = CompletableFuture.allOf(IntStream.range(0, processes)
			.mapToObj((id) -> CompletableFuture.runAsync(() -> write(id), (task) -> new Thread(task).start()))
			.toArray(CompletableFuture[]::new));
	}

	private void write(int id) {
		while (this.running) {
			int key = this.keys.getAndIncrement();
			if (AbstractRegisterVerification.send(id, "/entries?from=%d&to=%d".formatted(key, key + 1))
				.status() == 200) {
				synchronized (this.acknowledged) {
					this.acknowledged.set(key);
				}
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
		}
	}

	/**
	 * Stop writing, and read the acknowledged entries at the given processes.
	 */
	void checkAt(int... ids) {
		close();
		this.writing.join();
		assertThat(this.acknowledged.cardinality()).as("acknowledged writes").isPositive();
		for (int from = this.acknowledged.nextSetBit(0); from >= 0;) {
			int to = this.acknowledged.nextClearBit(from);
			for (int id : ids) {
				AbstractRegisterVerification.assertHas(id, from, to);
			}
			from = this.acknowledged.nextSetBit(to);
		}
		System.out.printf("All %d acknowledged writes are there%n", this.acknowledged.cardinality());
	}

	@Override
	public void close() {
		this.running = false;
	}

}
