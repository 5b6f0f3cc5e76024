package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.CpuTime;
import dev.viewstamped.benchmark.Settings;

/**
 * A group whose state has many entries.
 */
final class LargeGroup {

	private static final int ENTRIES_IN_COMMAND = 300;

	private static final int WRITERS = 8;

	private static final int WRITES_IN_TURN = 100;

	private static final int WRITES_PAUSE_MILLIS = 150;

	private static final int WRITE_INTERVAL_MILLIS = 20;

	private static final int TIMEOUT_SECONDS = 300;

	private static final int POLL_MILLIS = 50;

	private static final int IDLE_MILLIS = 3000;

	private static final double NANOS_PER_SECOND = 1e9;

	private final Cluster cluster;

	private final List<Endpoint> endpoints;

	private long writes;

	/**
	 * Wait until a group is ready.
	 * @param cluster its processes, which the caller closes
	 */
	LargeGroup(Cluster cluster) throws Exception {
		this.cluster = cluster;
		this.endpoints = IntStream.range(0, Settings.REPLICAS).mapToObj(cluster::endpoint).toList();
		awaitReady();
	}

	private void awaitReady() throws Exception {
		for (Endpoint endpoint : this.endpoints) {
			await(endpoint::isReady);
		}
	}

	/**
	 * Insert entries. Each command writes keys that are far apart.
	 */
	void fill(long entries) throws Exception {
		int commands = (int) Math.max(1, entries / ENTRIES_IN_COMMAND);
		List<Integer> order = new ArrayList<>(IntStream.range(0, commands).boxed().toList());
		Collections.shuffle(order, new Random(1));
		ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
		try {
			ExecutorCompletionService<Void> puts = new ExecutorCompletionService<>(writers);
			order.forEach((first) -> puts.submit(() -> put(first, commands, entries)));
			for (int i = 0; i < commands; i++) {
				puts.take().get();
			}
		}
		finally {
			writers.shutdownNow();
		}
		check("entries", entries, writer().get("/entries"));
	}

	private Void put(int first, int step, long entries) throws Exception {
		long count = (entries - first + step - 1) / step;
		// Retry if the group is busy
		await(() -> writer().post("/entries?first=%d&step=%d&count=%d".formatted(first, step, count)) > 0);
		return null;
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
	private int find(String role) throws IOException, InterruptedException {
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
	 */
	long heapBytes(String role) throws IOException, InterruptedException {
		return this.endpoints.get(find(role)).post("/heap");
	}

	/**
	 * Return the heap usage of the log, as a replica reports it.
	 * @param role the replica's role, in lower case
	 */
	long logBytes(String role) throws IOException, InterruptedException {
		return Long.parseLong(this.endpoints.get(find(role)).field("log\":\\{[^}]*\"bytes"));
	}

	/**
	 * Kill a backup and restart it while the group handles a few writes.
	 * @return the time that it took to become ready
	 */
	Taken restartBackup() throws Exception {
		return restartBackup(Child::close);
	}

	/**
	 * Stop a backup, and restart it while one client keeps writing.
	 * @param stop ends a process, and waits for that
	 */
	Taken restartBackup(Consumer<Child> stop) throws Exception {
		awaitReady();
		long present = writer().get("/entries");
		int id = find("backup");
		Endpoint endpoint = this.endpoints.get(id);
		stop.accept(this.cluster.replica(id));
		long start = System.nanoTime();
		long pid = this.cluster.restart(id).pid();
		FutureTask<Double> ready = new FutureTask<>(() -> {
			await(endpoint::isReady);
			return secondsSince(start);
		});
		new Thread(ready, "readiness").start();
		double slowestWriteSeconds = 0;
		while (!ready.isDone()) {
			long sent = System.nanoTime();
			write(1);
			slowestWriteSeconds = Math.max(slowestWriteSeconds, secondsSince(sent));
			Thread.sleep(WRITE_INTERVAL_MILLIS);
		}
		Taken taken = new Taken(ready.get(), CpuTime.seconds(List.of(pid)), slowestWriteSeconds);
		await(() -> endpoint.get("/writes") == this.writes);
		check("entries", present, endpoint.get("/entries"));
		return taken;
	}

	/**
	 * Let the group become idle, and freeze its primary until a backup has had a command
	 * executed.
	 * @return the seconds that the command took
	 */
	double failOverWhileIdle() throws Exception {

		Child primary = this.cluster.replica(find("primary"));
		Endpoint backup = this.endpoints.get(find("backup"));
		backup.post("/writes");
		// The fault comes at a random point between two heartbeats
		Thread.sleep(IDLE_MILLIS + new Random().nextInt(1000));
		primary.freeze();
		long start = System.nanoTime();
		await(() -> backup.post("/writes") >= 0);
		double seconds = secondsSince(start);
		primary.resume();
		Thread.sleep(IDLE_MILLIS);
		return seconds;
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

	/**
	 * The cost of an operation.
	 *
	 * @param seconds the elapsed time
	 * @param cpuSeconds the CPU time that the process used
	 * @param slowestWriteSeconds the highest latency of a command meanwhile
	 */
	record Taken(double seconds, double cpuSeconds, double slowestWriteSeconds) {

	}

}
