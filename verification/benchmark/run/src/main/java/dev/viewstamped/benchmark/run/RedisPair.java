package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.Program;
import dev.viewstamped.benchmark.Relay;

/**
 * A Redis server with the entries of a {@link Rollout}, and a replica that reaches it
 * through the same kind of relay.
 */
final class RedisPair implements AutoCloseable {

	/** How long Redis waits by default for further replicas before it sends its data. */
	static final int DEFAULT_DELAY_SECONDS = 5;

	private static final String FILL = """
			for i = 0, ARGV[1] - 1 do
				local key = string.format('%016x', i)
				redis.call('set', key, string.rep(key, 8))
			end""";

	private static final int POLL_MILLIS = 50;

	private static final int MAX_POLLS = 3000;

	private final int primaryPort;

	private final int relayPort;

	private final int replicaPort;

	private final Path directory;

	private final List<Process> servers = new ArrayList<>();

	RedisPair(int firstPort, Path parent) throws IOException, InterruptedException {
		this.primaryPort = firstPort;
		this.relayPort = firstPort + 1;
		this.replicaPort = firstPort + 2;
		this.directory = Files.createTempDirectory(parent, "vr-benchmark-");
		start(this.primaryPort);
		start(this.replicaPort);
		Relay.start(this.relayPort, this.primaryPort, TimeUnit.MICROSECONDS.toNanos(Rollout.ROUND_TRIP_MICROS) / 2);
		call(this.primaryPort, "eval", FILL, 0, Rollout.ENTRIES);
	}

	private void start(int port) throws IOException, InterruptedException {
		this.servers.add(Program.start("redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port),
				"--save", "", "--loglevel", "warning", "--dir", this.directory.toString()));
		awaitEntries(port, 0);
	}

	/**
	 * Return the seconds that a full synchronization of the empty replica takes.
	 */
	double synchronize(int delaySeconds) throws IOException, InterruptedException {
		call(this.primaryPort, "config", "set", "repl-diskless-sync-delay", delaySeconds);
		long start = System.nanoTime();
		call(this.replicaPort, "replicaof", "127.0.0.1", this.relayPort);
		awaitEntries(this.replicaPort, Rollout.ENTRIES);
		double seconds = (System.nanoTime() - start) / 1e9;
		call(this.replicaPort, "replicaof", "no", "one");
		call(this.replicaPort, "flushall");
		awaitEntries(this.replicaPort, 0);
		return seconds;
	}

	private static void awaitEntries(int port, int entries) throws IOException, InterruptedException {
		for (int polls = 0; !call(port, "dbsize").equals(Integer.toString(entries)); polls++) {
			if (polls == MAX_POLLS) {
				throw new IOException(
						"Redis on port %d has %s entries instead of %d".formatted(port, call(port, "dbsize"), entries));
			}
			Thread.sleep(POLL_MILLIS);
		}
	}

	private static String call(int port, Object... command) throws IOException {
		Process client = new ProcessBuilder(
				Stream.concat(Stream.of("redis-cli", "-p", port), Stream.of(command)).map(String::valueOf).toList())
			.redirectErrorStream(true)
			.start();
		return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
	}

	@Override
	public void close() throws IOException {
		for (Process server : this.servers) {
			server.getOutputStream().close();
		}
		Files.deleteIfExists(this.directory.resolve("dump.rdb"));
		Files.delete(this.directory);
	}

}
