package dev.viewstamped.benchmark.locks;

import java.io.IOException;

import dev.viewstamped.benchmark.Parent;
import dev.viewstamped.benchmark.Settings;

/**
 * Runs the locally installed {@code redis-server}, without persistence.
 */
public final class RedisServer {

	/** A shell script that stops the server when this process exits for any reason. */
	private static final String SCRIPT = "redis-server \"$@\" <&- & cat; kill $!";

	private RedisServer() {
	}

	/**
	 * Start the server.
	 * @param args not used
	 * @throws Exception if it cannot start
	 */
	public static void main(String[] args) throws Exception {
		Process server = new ProcessBuilder("sh", "-c", SCRIPT, "sh", "--port", Integer.toString(Settings.port(0)),
				"--bind", "127.0.0.1", "--save", "", "--appendonly", "no")
			.redirectOutput(ProcessBuilder.Redirect.INHERIT)
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
		Parent.follow();
		throw new IOException("The server exited with " + server.waitFor());
	}

}
