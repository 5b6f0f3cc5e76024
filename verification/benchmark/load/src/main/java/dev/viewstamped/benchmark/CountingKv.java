package dev.viewstamped.benchmark;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Supplies the expected version numbers for a system that stores nothing and returns 0
 * for every put.
 */
public final class CountingKv implements Kv {

	private final Kv target;

	private final Map<String, Long> counts = new ConcurrentHashMap<>();

	/**
	 * Wrap a system.
	 * @param target the system
	 */
	public CountingKv(Kv target) {
		this.target = target;
	}

	@Override
	public void connect() throws Exception {
		this.target.connect();
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		return this.target.put(operation)
			.thenApply((zero) -> zero + this.counts.merge(operation.key(), 1L, Long::sum) - 1);
	}

	@Override
	public void close() throws IOException {
		this.target.close();
	}

}
