package dev.viewstamped.benchmark.locks;

import dev.viewstamped.benchmark.Program;
import dev.viewstamped.benchmark.Settings;

/**
 * Runs the locally installed {@code redis-server}, without persistence.
 */
public final class RedisServer {

	private RedisServer() {
	}

	/**
	 * Start the server.
	 * @param args not used
	 * @throws Exception if it cannot start
	 */
	public static void main(String[] args) throws Exception {
		Program.run("redis-server", "--port", Integer.toString(Settings.port(0)), "--bind", "127.0.0.1", "--save", "",
				"--appendonly", "no");
	}

}
