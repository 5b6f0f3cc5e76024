package dev.viewstamped.benchmark.ours;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.benchmark.Counted;
import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;

/**
 * An endpoint that does nothing, on the same servers.
 */
public class EmptyRestKv implements Kv {

	private final Kv counted;

	/**
	 * Create a client.
	 * @param lanes the number of lanes
	 * @throws IOException if there can be no client
	 */
	public EmptyRestKv(int lanes) throws IOException {
		this(lanes, "/empty/");
	}

	EmptyRestKv(int lanes, String path) throws IOException {
		this.counted = new Counted(new RestKv(lanes, path));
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
	 * An endpoint that does nothing but wait until another thread has done nothing.
	 */
	public static final class Blocking extends EmptyRestKv {

		/**
		 * Create a client.
		 * @param lanes the number of lanes
		 * @throws IOException if there can be no client
		 */
		public Blocking(int lanes) throws IOException {
			super(lanes, "/empty-blocking/");
		}

	}

}
