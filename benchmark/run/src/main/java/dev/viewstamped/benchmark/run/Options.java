package dev.viewstamped.benchmark.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * What to measure.
 *
 * @param rows names of rows
 * @param clients numbers of closed-loop clients
 * @param rounds how often to measure each row, in turns with the others
 * @param seconds length of each measurement
 * @param warmupSeconds load before each measurement
 * @param burnInSeconds least load after each start
 * @param port the first port
 * @param flags more flags for the JVMs of replicas
 * @param systems directory of the modules
 * @param output directory for what is written
 * @param data directory for what replicas write if it need not be on a disk
 */
record Options(List<String> rows, List<Integer> clients, int rounds, int seconds, int warmupSeconds, int burnInSeconds,
		int port, List<String> flags, Path systems, Path output, Path data) {

	private static final String SHARED_MEMORY = "/dev/shm";

	static Options fromSystemProperties() {
		return new Options(list("bench.rows"), list("bench.clients").stream().map(Integer::valueOf).toList(),
				number("bench.rounds"), number("bench.seconds"), number("bench.warmup"), number("bench.burnin"),
				number("bench.port"),
				Arrays.stream(text("bench.flags").split(" ")).filter((flag) -> !flag.isBlank()).toList(),
				Path.of(text("bench.systems")), Path.of(text("bench.output")), Path.of(System.getProperty("bench.data",
						Files.isDirectory(Path.of(SHARED_MEMORY)) ? SHARED_MEMORY : text("bench.output"))));
	}

	/**
	 * The same with other modules.
	 * @param otherSystems their directory
	 * @param otherOutput directory for what is written meanwhile
	 */
	Options at(Path otherSystems, Path otherOutput) {
		return new Options(this.rows, this.clients, this.rounds, this.seconds, this.warmupSeconds, this.burnInSeconds,
				this.port, this.flags, otherSystems, otherOutput, this.data);
	}

	/**
	 * The same with other ports.
	 * @param offset what is added to them
	 */
	Options withPortPlus(int offset) {
		return new Options(this.rows, this.clients, this.rounds, this.seconds, this.warmupSeconds, this.burnInSeconds,
				this.port + offset, this.flags, this.systems, this.output, this.data);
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
