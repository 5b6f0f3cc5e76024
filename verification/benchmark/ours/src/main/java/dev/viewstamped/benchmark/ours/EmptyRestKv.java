package dev.viewstamped.benchmark.ours;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.benchmark.CountingKv;
import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;

/**
 * Calls a no-op endpoint on the same servers.
 */
public class EmptyRestKv implements Kv {

	private final Kv counted;

	/**
	 * Create a client.
	 * @param lanes the number of lanes
	 * @throws IOException if the client cannot be created
	 */
	public EmptyRestKv(int lanes) throws IOException {
		this(lanes, "/empty/");
	}

	EmptyRestKv(int lanes, String path) throws IOException {
		this.counted = new CountingKv(new RestKv(lanes, path));
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		return this.counted.put(operation);
	}

	@Override
	public void close() throws IOException {
		this.counted.close();
	}

	/**
	 * Calls an endpoint that only waits for a no-op on another thread.
	 */
	public static final class Blocking extends EmptyRestKv {

		/**
		 * Create a client.
		 * @param lanes the number of lanes
		 * @throws IOException if the client cannot be created
		 */
		public Blocking(int lanes) throws IOException {
			super(lanes, "/empty-blocking/");
		}

	}

}
