package dev.viewstamped.benchmark.ours;

import java.io.IOException;

import dev.viewstamped.benchmark.HttpKv;
import dev.viewstamped.benchmark.Settings;

/**
 * Accesses this library over REST, with connections spread evenly over all replicas.
 */
public class RestKv extends HttpKv {

	/**
	 * Create a client.
	 * @param lanes the number of lanes
	 * @throws IOException if the client cannot be created
	 */
	public RestKv(int lanes) throws IOException {
		this(lanes, "/values/");
	}

	RestKv(int lanes, String path) throws IOException {
		super(lanes, Settings.addresses(), path);
	}

	/**
	 * A variant that calls a controller method that returns a future.
	 */
	public static final class Future extends RestKv {

		/**
		 * Create a client.
		 * @param lanes the number of lanes
		 * @throws IOException if the client cannot be created
		 */
		public Future(int lanes) throws IOException {
			super(lanes, "/values-future/");
		}

	}

	/**
	 * A variant that calls a blocking controller method.
	 */
	public static final class Blocking extends RestKv {

		/**
		 * Create a client.
		 * @param lanes the number of lanes
		 * @throws IOException if the client cannot be created
		 */
		public Blocking(int lanes) throws IOException {
			super(lanes, "/values-blocking/");
		}

	}

}
