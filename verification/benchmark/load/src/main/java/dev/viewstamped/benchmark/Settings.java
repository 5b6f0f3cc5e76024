package dev.viewstamped.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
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

	/**
	 * The property with the round-trip time between the processes of a system, in
	 * microseconds.
	 */
	public static final String ROUND_TRIP = "bench.round-trip-us";

	/** The system property with the number of characters in each value. */
	public static final String VALUE_LENGTH = "bench.value-length";

	private static final int RELAY_OFFSET = 100;

	private Settings() {
	}

	/**
	 * Delay the connections to a port of this process, if the run has a round-trip time.
	 * @param number the offset of the port from the base port
	 * @throws IOException if the relay cannot listen
	 */
	public static void delay(int number) throws IOException {
		if (remote(number) != number) {
			Relay.start(port(remote(number)), port(number), Integer.getInteger(ROUND_TRIP) * 1000L / 2);
		}
	}

	/**
	 * Return where other processes of the system reach a port that is {@link #delay
	 * delayed}.
	 * @param number the offset of the port from the base port
	 * @return the offset to connect to
	 */
	public static int remote(int number) {
		return (Integer.getInteger(ROUND_TRIP, 0) > 0) ? number + RELAY_OFFSET : number;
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
	 * Return the addresses at which the replicas reach each other, separated by commas.
	 */
	public static String members() {
		return IntStream.range(0, REPLICAS)
			.map(Settings::remote)
			.mapToObj(Settings::address)
			.collect(Collectors.joining(","));
	}

	/**
	 * Return the data directory for systems that require files. It is deleted after the
	 * run.
	 */
	public static Path data() {
		return Path.of(System.getProperty("bench.data", "data")).toAbsolutePath();
	}

}
