package dev.viewstamped.benchmark;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Acquires and releases uncontended locks, one per key. The calls block the lane's
 * thread, so each lane needs its own thread.
 */
public class FreeLocks implements Kv {

	private final Locks locks;

	private final Map<String, AtomicLong> counts = new ConcurrentHashMap<>();

	/**
	 * Create an instance.
	 * @param locks the lock implementation
	 */
	public FreeLocks(Locks locks) {
		this.locks = locks;
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		try {
			this.locks.lock(operation.key()).close();
			AtomicLong count = this.counts.computeIfAbsent(operation.key(), (key) -> new AtomicLong());
			return CompletableFuture.completedFuture(count.getAndIncrement());
		}
		catch (Exception ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	@Override
	public void close() throws IOException {
		this.locks.close();
	}

}
