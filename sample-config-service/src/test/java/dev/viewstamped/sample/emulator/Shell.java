package dev.viewstamped.sample.emulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs short-lived commands.
 */
final class Shell {

	private static final long TIMEOUT_SECONDS = 20;

	private Shell() {
	}

	/**
	 * Run a command to completion.
	 * @param command the command, with arguments separated by single spaces
	 * @throws IllegalStateException if the command fails
	 */
	static void run(String command) {
		Outcome outcome = tryRun(command);
		if (outcome.status() != 0) {
			throw new IllegalStateException(
					"'" + command + "' exited with " + outcome.status() + ": " + outcome.text());
		}
	}

	static Outcome tryRun(String command) {
		try {
			Process process = new ProcessBuilder(List.of(command.split(" "))).redirectErrorStream(true).start();
			String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
			if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
				process.destroyForcibly();
				return new Outcome(-1, "timed out");
			}
			return new Outcome(process.exitValue(), text);
		}
		catch (IOException ex) {
			return new Outcome(-1, String.valueOf(ex.getMessage()));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new UncheckedIOException(new IOException("Interrupted in '" + command + "'", ex));
		}
	}

	/**
	 * The result of a command.
	 *
	 * @param status the exit status, or -1 if the command could not be run
	 * @param text the output
	 */
	record Outcome(int status, String text) {

	}

}
