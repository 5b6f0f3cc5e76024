package dev.viewstamped.benchmark.ours;

import java.io.IOException;

import dev.viewstamped.benchmark.HttpKv;
import dev.viewstamped.benchmark.Settings;

/**
 * This system over REST, with connections to all replicas alike.
 */
public class RestKv extends HttpKv {

	/**
	 * Create a client.
	 * @param lanes the number of lanes
	 * @throws IOException if there can be no client
	 */
	public RestKv(int lanes) throws IOException {
		this(lanes, "/values/");
	}

	RestKv(int lanes, String path) throws IOException {
		super(lanes, Settings.addresses(), path);
	}

	/**
	 * The same with a controller that returns a future.
	 */
	public static final class Future extends RestKv {

		/**
		 * Create a client.
		 * @param lanes the number of lanes
		 * @throws IOException if there can be no client
		 */
		public Future(int lanes) throws IOException {
			super(lanes, "/values-future/");
		}

	}

	/**
	 * The same with a controller that waits.
	 */
	public static final class Blocking extends RestKv {

		/**
		 * Create a client.
		 * @param lanes the number of lanes
		 * @throws IOException if there can be no client
		 */
		public Blocking(int lanes) throws IOException {
			super(lanes, "/values-blocking/");
		}

	}

}
