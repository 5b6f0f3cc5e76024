package dev.viewstamped.benchmark;

import java.io.IOException;
import java.util.stream.Stream;

/**
 * Runs a server that is not written in Java.
 */
public final class Program {

	/**
	 * Stops the server when the shell's input ends, which happens however this process
	 * exits.
	 */
	private static final String SCRIPT = "\"$@\" <&- & cat; kill -9 $!";

	private Program() {
	}

	/**
	 * Run a server for as long as this process and its parent live.
	 * @param command the program and its arguments
	 * @throws IOException if the server cannot be started, or exits
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void run(String... command) throws IOException, InterruptedException {
		Process server = start(command);
		Parent.follow();
		throw new IOException(command[0] + " exited with " + server.waitFor());
	}

	/**
	 * Start a server that stops when this process exits.
	 * @param command the program and its arguments
	 * @throws IOException if the server cannot be started
	 */
	public static Process start(String... command) throws IOException {
		return new ProcessBuilder(Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh"), Stream.of(command)).toList())
			.redirectOutput(ProcessBuilder.Redirect.INHERIT)
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
	}

}
