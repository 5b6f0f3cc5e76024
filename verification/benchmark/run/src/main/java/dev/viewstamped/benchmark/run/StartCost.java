package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The CPU time that an application needs to start.
 *
 * @param startedSeconds the time until it has started
 * @param usedSeconds the time until it has also executed its first command, if it has the
 * library
 */
record StartCost(double startedSeconds, double usedSeconds) {

	private static final String MAIN = "dev.viewstamped.benchmark.started.StartedApplication";

	private static final int TIMEOUT_SECONDS = 180;

	/**
	 * Start an application, and stop it again.
	 * @param library whether this library is enabled
	 */
	static StartCost measure(Options options, boolean library) throws IOException, InterruptedException {
		List<String> command = Jvm.command(options.systems().resolve("application"));
		command.addAll(options.flags());
		command.addAll(List.of(MAIN, "--server.port=" + options.port(), "--vr.enabled=" + library));
		Path log = Files.createDirectories(options.output().resolve("logs")).resolve("start-" + library + ".log");
		try (Child child = new Child(command, log)) {
			String[] seconds = child.await("cpu", TIMEOUT_SECONDS).split(" ");
			return new StartCost(Double.parseDouble(seconds[0]), Double.parseDouble(seconds[1]));
		}
	}

}
