package dev.viewstamped.benchmark;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The specification of one load. Passed between processes as a line of text.
 *
 * @param kv the name of the {@link Kv} class to use
 * @param run an eight-character key prefix that is unique to this load
 * @param lanes the number of lanes
 * @param keys the number of keys over which the lanes spread at random, or 0 for a few
 * keys per lane
 * @param warmupSeconds the duration of the warm-up
 * @param seconds the duration of the measurement
 * @param pids the processes whose CPU time is attributed to the replicas
 */
public record LoadSpec(String kv, String run, int lanes, int keys, int warmupSeconds, int seconds, List<Long> pids) {

	/**
	 * Parse a specification.
	 * @param line the output of {@link #format()}
	 */
	public static LoadSpec parse(String line) {
		Map<String, String> fields = fields(line);
		List<Long> pids = Arrays.stream(fields.get("pids").split(","))
			.filter((pid) -> !pid.isEmpty())
			.map(Long::valueOf)
			.toList();
		return new LoadSpec(fields.get("kv"), fields.get("run"), number(fields, "lanes"), number(fields, "keys"),
				number(fields, "warmupSeconds"), number(fields, "seconds"), pids);
	}

	/**
	 * Format this specification as a single line.
	 */
	public String format() {
		String joined = this.pids.stream().map(String::valueOf).collect(Collectors.joining(","));
		return "kv=%s run=%s lanes=%d keys=%d warmupSeconds=%d seconds=%d pids=%s".formatted(this.kv, this.run,
				this.lanes, this.keys, this.warmupSeconds, this.seconds, joined);
	}

	/**
	 * Return a text that is equal for loads that can continue with each other's keys.
	 */
	String workload() {
		return this.kv + " " + this.keys;
	}

	static Map<String, String> fields(String line) {
		return Arrays.stream(line.trim().split(" "))
			.map((field) -> field.split("=", 2))
			.collect(Collectors.toMap((field) -> field[0], (field) -> field[1]));
	}

	private static int number(Map<String, String> fields, String name) {
		return Integer.parseInt(fields.get(name));
	}

}
