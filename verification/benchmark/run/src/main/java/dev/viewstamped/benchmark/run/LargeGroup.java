package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.CpuTime;

/**
 * A group whose state has many entries.
 */
final class LargeGroup implements AutoCloseable {

	private static final int ENTRIES_IN_COMMAND = 300;

	private static final int WRITERS = 8;

	private static final int WRITES_IN_TURN = 100;

	private static final int WRITES_PAUSE_MILLIS = 150;

	private static final int TIMEOUT_SECONDS = 300;

	private static final int POLL_MILLIS = 50;

	private static final double NANOS_PER_SECOND = 1e9;

	private static final Pattern PAUSE = Pattern.compile("Safepoint .*Total: +(\\d+) ns");

	private final Cluster cluster;

	private final List<Endpoint> endpoints;

	private final long entries;

	private double longestPut;

	private long writes;

	/**
	 * Start an empty group.
	 * @param options the build and its location
	 * @param name the name of its log files
	 * @param entries the number of entries that it will hold
	 * @param arguments the properties of the replicas
	 */
	LargeGroup(Options options, String name, long entries, String... arguments) throws Exception {
		Row row = Trials.row(name, "", "").place(Place.REPLICAS).arguments(arguments);
		this.entries = entries;
		this.cluster = new Cluster(row, options);
		this.endpoints = IntStream.range(0, row.replicas())
			.mapToObj((id) -> new Endpoint(options.port() + id))
			.toList();
		try {
			for (Endpoint endpoint : this.endpoints) {
				await(endpoint::isReady);
			}
		}
		catch (Exception ex) {
			close();
			throw ex;
		}
	}

	/**
	 * Insert all entries. Each command writes keys that are far apart.
	 */
	void fill() throws Exception {
		int commands = (int) Math.max(1, this.entries / ENTRIES_IN_COMMAND);
		List<Integer> order = new ArrayList<>(IntStream.range(0, commands).boxed().toList());
		Collections.shuffle(order, new Random(1));
		ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
		try {
			ExecutorCompletionService<Double> puts = new ExecutorCompletionService<>(writers);
			order.forEach((first) -> puts.submit(() -> put(first, commands)));
			for (int i = 0; i < commands; i++) {
				this.longestPut = Math.max(this.longestPut, puts.take().get());
			}
		}
		finally {
			writers.shutdownNow();
		}
		check("entries", this.entries, writer().get("/entries"));
	}

	private double put(int first, int step) throws Exception {
		long count = (this.entries - first + step - 1) / step;
		long start = System.nanoTime();
		// Retry if the group is busy
		await(() -> writer().post("/entries?first=%d&step=%d&count=%d".formatted(first, step, count)) > 0);
		return secondsSince(start);
	}

	/**
	 * Keep writing until every replica has a checkpoint that covers the current state.
	 */
	void awaitCheckpoint() throws Exception {
		long last = Long.parseLong(writer().field("opNumber"));
		for (Endpoint endpoint : this.endpoints) {
			await(() -> {
				write(WRITES_IN_TURN);
				Thread.sleep(WRITES_PAUSE_MILLIS);
				return Long.parseLong(endpoint.field("checkpointNumber")) >= last;
			});
		}
	}

	private void write(int times) throws IOException, InterruptedException {
		for (int i = 0; i < times; i++) {
			check("earlier writes", this.writes, writer().post("/writes"));
			this.writes++;
		}
	}

	private Endpoint writer() {
		return this.endpoints.get(0);
	}

	/**
	 * Find a replica with the given role, preferring one that does not receive the
	 * writes.
	 * @param role the role, in lower case
	 * @return the replica ID
	 */
	int find(String role) throws IOException, InterruptedException {
		for (int id = this.endpoints.size() - 1; id >= 0; id--) {
			if (this.endpoints.get(id).field("role").equals(role)) {
				return id;
			}
		}
		throw new IllegalStateException("No replica is " + role);
	}

	/**
	 * Return the heap usage of a replica after a full garbage collection.
	 * @param role the replica's role, in lower case
	 * @return the usage in bytes
	 */
	long heapBytes(String role) throws IOException, InterruptedException {
		return this.endpoints.get(find(role)).post("/heap");
	}

	/**
	 * Return the heap usage of the log, as a replica reports it.
	 * @param role the replica's role, in lower case
	 * @return the usage in bytes
	 */
	long logBytes(String role) throws IOException, InterruptedException {
		return Long.parseLong(this.endpoints.get(find(role)).field("log\":\\{[^}]*\"bytes"));
	}

	/**
	 * Return the longest duration of a command that inserted entries.
	 * @return the duration in seconds
	 */
	double longestPut() {
		return this.longestPut;
	}

	/**
	 * Return the longest pause of any JVM.
	 * @return the duration in seconds
	 */
	double longestPause() throws IOException {
		double longest = 0;
		for (int id = 0; id < this.endpoints.size(); id++) {
			Matcher pause = PAUSE.matcher(Files.readString(this.cluster.replica(id).log()));
			while (pause.find()) {
				longest = Math.max(longest, Long.parseLong(pause.group(1)) / NANOS_PER_SECOND);
			}
		}
		return longest;
	}

	/**
	 * Kill a backup and restart it while the group handles a few writes.
	 * @return the time that it took to become ready
	 */
	Taken restartBackup() throws Exception {
		long present = writer().get("/entries");
		int id = find("backup");
		Endpoint endpoint = this.endpoints.get(id);
		this.cluster.replica(id).close();
		long start = System.nanoTime();
		long pid = this.cluster.restart(id).pid();
		await(() -> {
			write(1);
			return endpoint.isReady();
		});
		Taken taken = new Taken(secondsSince(start), CpuTime.seconds(List.of(pid)));
		await(() -> endpoint.get("/writes") == this.writes);
		check("entries", present, endpoint.get("/entries"));
		return taken;
	}

	Cluster cluster() {
		return this.cluster;
	}

	Endpoint endpoint(int id) {
		return this.endpoints.get(id);
	}

	void stop(int id, int timeoutSeconds) throws InterruptedException {
		this.cluster.replica(id).terminate();
		this.cluster.replica(id).awaitEnd(timeoutSeconds);
	}

	/**
	 * Restart a replica and wait until it is ready.
	 */
	void start(int id) throws Exception {
		this.cluster.restart(id);
		await(this.endpoints.get(id)::isReady);
	}

	/**
	 * Kill all replicas without warning and restart them.
	 * @return the seconds until they serve a linearizable read
	 */
	double crashAndRestart() throws Exception {
		for (int id = 0; id < this.endpoints.size(); id++) {
			this.cluster.replica(id).kill();
		}
		for (int id = 0; id < this.endpoints.size(); id++) {
			this.cluster.replica(id).awaitEnd(TIMEOUT_SECONDS);
		}
		long start = System.nanoTime();
		for (int id = 0; id < this.endpoints.size(); id++) {
			this.cluster.restart(id);
		}
		await(() -> {
			check("entries", this.entries, writer().get("/entries"));
			return true;
		});
		return secondsSince(start);
	}

	/**
	 * Wait for a condition. Missing responses and error responses are retried until the
	 * timeout, but the wait fails immediately if a process exits.
	 */
	private void await(Callable<Boolean> condition) throws Exception {
		long start = System.nanoTime();
		while (true) {
			this.cluster.checkAlive();
			IOException failure = null;
			try {
				if (condition.call()) {
					return;
				}
			}
			catch (IOException ex) {
				failure = ex;
			}
			if (secondsSince(start) > TIMEOUT_SECONDS) {
				throw new IllegalStateException("The group makes no progress", failure);
			}
			Thread.sleep(POLL_MILLIS);
		}
	}

	private static void check(String what, long expected, long found) {
		if (found != expected) {
			throw new IllegalStateException("There are %d %s instead of %d".formatted(found, what, expected));
		}
	}

	private static double secondsSince(long startNanos) {
		return (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
	}

	@Override
	public void close() throws IOException {
		this.cluster.close();
	}

	/**
	 * The cost of an operation.
	 *
	 * @param seconds the elapsed time
	 * @param cpuSeconds the CPU time that the process used
	 */
	record Taken(double seconds, double cpuSeconds) {

	}

}
