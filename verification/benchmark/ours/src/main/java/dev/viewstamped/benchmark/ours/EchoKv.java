package dev.viewstamped.benchmark.ours;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.benchmark.CountingKv;
import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;

/**
 * Performs WebSocket round trips for each put, which gives the upper limit for a
 * connection without batching.
 */
public class EchoKv implements Kv {

	private final String path;

	private final int roundTrips;

	private EchoConnection connection;

	private Kv counted;

	/**
	 * Create an unconnected client.
	 * @param lanes the number of lanes
	 */
	public EchoKv(int lanes) {
		this(EchoConfiguration.WEB_SOCKET, 1);
	}

	private EchoKv(String path, int roundTrips) {
		this.path = path;
		this.roundTrips = roundTrips;
	}

	@Override
	public void connect() throws Exception {
		close();
		EchoConnection echo = new EchoConnection(this.path);
		this.connection = echo;
		this.counted = new CountingKv((operation) -> {
			CompletableFuture<Long> reply = echo.put(operation);
			for (int i = 1; i < this.roundTrips; i++) {
				reply = reply.thenCompose((last) -> echo.put(operation));
			}
			return reply;
		});
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		return this.counted.put(operation);
	}

	@Override
	public void close() throws IOException {
		if (this.connection != null) {
			this.connection.close();
		}
	}

	/**
	 * Two sequential round trips, the minimum for a client, a primary and a backup.
	 */
	public static final class Floor extends EchoKv {

		/**
		 * Create an unconnected client.
		 * @param lanes the number of lanes
		 */
		public Floor(int lanes) {
			super(EchoConfiguration.WEB_SOCKET, 2);
		}

	}

	/**
	 * One round trip on the kind of connection that replicas use.
	 */
	public static final class Link extends EchoKv {

		/**
		 * Create an unconnected client.
		 * @param lanes the number of lanes
		 */
		public Link(int lanes) {
			super(EchoConfiguration.PEER_CONNECTION, 1);
		}

	}

	/**
	 * Two round trips on the kind of connection that replicas use.
	 */
	public static final class LinkFloor extends EchoKv {

		/**
		 * Create an unconnected client.
		 * @param lanes the number of lanes
		 */
		public LinkFloor(int lanes) {
			super(EchoConfiguration.PEER_CONNECTION, 2);
		}

	}

}
