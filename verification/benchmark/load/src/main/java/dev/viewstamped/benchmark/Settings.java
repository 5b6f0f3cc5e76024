package dev.viewstamped.benchmark;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The settings that the benchmark passes, as system properties, to each process that it
 * starts.
 */
public final class Settings {

	/**
	 * The number of connections over which the client of another system spreads its
	 * lanes.
	 */
	public static final int CONNECTIONS = 4;

	/**
	 * The number of replicas of every system.
	 */
	public static final int REPLICAS = 3;

	private Settings() {
	}

	/**
	 * Return a port of this run.
	 * @param number the offset from the base port
	 */
	public static int port(int number) {
		return Integer.getInteger("bench.port", 21000) + number;
	}

	/**
	 * Return the address of a port of this run.
	 * @param number the offset from the base port
	 * @return the host and port
	 */
	public static String address(int number) {
		return "127.0.0.1:" + port(number);
	}

	/**
	 * Return the addresses of the replicas, ordered by ID.
	 * @return the host and port of each replica
	 */
	public static List<String> addresses() {
		return IntStream.range(0, REPLICAS).mapToObj(Settings::address).toList();
	}

	/**
	 * Return the data directory for systems that require files. It is deleted after the
	 * run.
	 */
	public static Path data() {
		return Path.of(System.getProperty("bench.data", "data")).toAbsolutePath();
	}

}
