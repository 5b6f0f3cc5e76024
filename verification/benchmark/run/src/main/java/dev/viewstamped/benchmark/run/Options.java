package dev.viewstamped.benchmark.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The benchmark options.
 *
 * @param rows the names of the rows
 * @param clients the numbers of closed-loop clients
 * @param rounds how many times to measure with fresh processes, for rows that need them
 * @param turns how many times to measure rows that take turns
 * @param seconds the duration of each measurement
 * @param warmupSeconds the warm-up before each measurement
 * @param burnInSeconds the minimum burn-in after each start
 * @param maxBurnInSeconds the maximum burn-in while the JIT compilers are busy
 * @param port the first port
 * @param flags additional JVM flags for the replicas
 * @param systems the directory of the modules
 * @param output the output directory
 * @param data the directory for replica data that does not need to be on disk
 */
record Options(List<String> rows, List<Integer> clients, int rounds, int turns, int seconds, int warmupSeconds,
		int burnInSeconds, int maxBurnInSeconds, int port, List<String> flags, Path systems, Path output, Path data) {

	private static final String SHARED_MEMORY = "/dev/shm";

	static Options fromSystemProperties() {
		return new Options(list("bench.rows"), list("bench.clients").stream().map(Integer::valueOf).toList(),
				number("bench.rounds"), number("bench.turns"), number("bench.seconds"), number("bench.warmup"),
				number("bench.burnin"), number("bench.max-burnin"), number("bench.port"),
				Arrays.stream(text("bench.flags").split(" ")).filter((flag) -> !flag.isBlank()).toList(),
				Path.of(text("bench.systems")), Path.of(text("bench.output")), Path.of(System.getProperty("bench.data",
						Files.isDirectory(Path.of(SHARED_MEMORY)) ? SHARED_MEMORY : text("bench.output"))));
	}

	/**
	 * Return a copy of these options for a different set of modules.
	 * @param otherSystems the directory of the modules
	 * @param otherOutput the output directory
	 */
	Options at(Path otherSystems, Path otherOutput) {
		return new Options(this.rows, this.clients, this.rounds, this.turns, this.seconds, this.warmupSeconds,
				this.burnInSeconds, this.maxBurnInSeconds, this.port, this.flags, otherSystems, otherOutput, this.data);
	}

	/**
	 * Return a copy of these options with different ports.
	 * @param offset the offset to add to the ports
	 */
	Options withPortPlus(int offset) {
		return new Options(this.rows, this.clients, this.rounds, this.turns, this.seconds, this.warmupSeconds,
				this.burnInSeconds, this.maxBurnInSeconds, this.port + offset, this.flags, this.systems, this.output,
				this.data);
	}

	private static List<String> list(String name) {
		return Arrays.stream(text(name).split(",")).map(String::strip).filter((item) -> !item.isEmpty()).toList();
	}

	private static int number(String name) {
		String value = text(name);
		try {
			return Integer.parseInt(value);
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException("'%s' must be a number, but is '%s'".formatted(name, value), ex);
		}
	}

	private static String text(String name) {
		return System.getProperty(name, "");
	}

}
