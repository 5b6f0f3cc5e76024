package dev.viewstamped.benchmark.ours;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.benchmark.Counted;
import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;

/**
 * WebSocket round trips for each put: the ceiling of a connection without batches.
 */
public class EchoKv implements Kv {

	private final String path;

	private final int roundTrips;

	private EchoLink link;

	private Kv counted;

	/**
	 * Create a client that is not connected.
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
		EchoLink echo = new EchoLink(this.path);
		this.link = echo;
		this.counted = new Counted((operation) -> {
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
		if (this.link != null) {
			this.link.close();
		}
	}

	/**
	 * Two round trips, one after the other: what a client, a primary and a backup need.
	 */
	public static final class Floor extends EchoKv {

		/**
		 * Create a client that is not connected.
		 * @param lanes the number of lanes
		 */
		public Floor(int lanes) {
			super(EchoConfiguration.WEB_SOCKET, 2);
		}

	}

	/**
	 * One round trip on a connection like a link's.
	 */
	public static final class Link extends EchoKv {

		/**
		 * Create a client that is not connected.
		 * @param lanes the number of lanes
		 */
		public Link(int lanes) {
			super(EchoConfiguration.LINK, 1);
		}

	}

	/**
	 * Two round trips on a connection like a link's.
	 */
	public static final class LinkFloor extends EchoKv {

		/**
		 * Create a client that is not connected.
		 * @param lanes the number of lanes
		 */
		public LinkFloor(int lanes) {
			super(EchoConfiguration.LINK, 2);
		}

	}

}
