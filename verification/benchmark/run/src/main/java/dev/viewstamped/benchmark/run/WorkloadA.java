package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import dev.viewstamped.benchmark.Settings;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import site.ycsb.Utils;
import site.ycsb.generator.DiscreteGenerator;
import site.ycsb.generator.ScrambledZipfianGenerator;

/**
 * The mix of YCSB's workload A on three instances of the shop: half reads and half
 * updates of whole records, whose keys have a Zipfian distribution.
 */
final class WorkloadA {

	static final int VALUE_LENGTH = 1000;

	private static final int CALLS_PER_SECOND = 1000;

	private static final int THREADS = 64;

	private static final int FAST_THREADS = 16;

	private static final int RECORDS_PER_BATCH = 100;

	private static final String READ = "READ";

	private final int firstPort;

	private final int records;

	private final ScrambledZipfianGenerator keys;

	private final DiscreteGenerator operations = new DiscreteGenerator();

	private final AtomicLong updates = new AtomicLong();

	private final AtomicLong errors = new AtomicLong();

	WorkloadA(int firstPort, int records) {
		System.setProperty("http.maxConnections", Integer.toString(THREADS));
		this.firstPort = firstPort;
		this.records = records / RECORDS_PER_BATCH * RECORDS_PER_BATCH;
		this.keys = new ScrambledZipfianGenerator(0, this.records - 1);
		this.operations.addValue(0.5, READ);
		this.operations.addValue(0.5, "UPDATE");
	}

	long updates() {
		return this.updates.get();
	}

	/** Return how many calls have failed since the last time. */
	long pollErrors() {
		return this.errors.getAndSet(0);
	}

	void insert() throws IOException {
		for (int first = 0; first < this.records; first += RECORDS_PER_BATCH) {
			write(LongStream.range(first, first + RECORDS_PER_BATCH));
		}
	}

	/** Make many updates with one call. */
	void updateBatch() throws IOException {
		write(LongStream.generate(this.keys::nextValue).distinct().limit(RECORDS_PER_BATCH));
		this.updates.addAndGet(RECORDS_PER_BATCH);
	}

	private void write(LongStream numbers) throws IOException {
		send("PUT", "/api/records", numbers.mapToObj(WorkloadA::line).collect(Collectors.joining("\n")));
	}

	/** Make calls as fast as possible. */
	void runFast(Duration duration) {
		repeat(this::call, FAST_THREADS, duration);
	}

	/** Make only updates, as fast as possible. */
	void updateFast(Duration duration) {
		repeat(() -> call(false), THREADS, duration);
	}

	private static void repeat(Runnable call, int clients, Duration duration) {
		long endNanos = System.nanoTime() + duration.toNanos();
		ExecutorService threads = Executors.newFixedThreadPool(clients);
		for (int client = 0; client < clients; client++) {
			threads.execute(() -> {
				while (endNanos - System.nanoTime() > 0) {
					call.run();
				}
			});
		}
		awaitEnd(threads);
	}

	/**
	 * Make calls at a fixed rate, until the given future is done.
	 * @return the microseconds of each call, from when it was due
	 */
	Histogram runPaced(Future<?> end) {
		Histogram micros = new ConcurrentHistogram(3);
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		long startNanos = System.nanoTime();
		for (long number = 0; !end.isDone(); number++) {
			long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(number) / CALLS_PER_SECOND;
			while (dueNanos - System.nanoTime() > 0) {
				LockSupport.parkNanos(dueNanos - System.nanoTime());
			}
			threads.execute(() -> {
				call();
				micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - dueNanos));
			});
		}
		awaitEnd(threads);
		return micros;
	}

	private static void awaitEnd(ExecutorService threads) {
		threads.shutdown();
		try {
			threads.awaitTermination(1, TimeUnit.HOURS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	private void call() {
		call(this.operations.nextValue().equals(READ));
	}

	private void call(boolean read) {
		long number = this.keys.nextValue();
		try {
			if (!read) {
				send("PUT", "/api/records", line(number));
				this.updates.incrementAndGet();
			}
			else if (send("GET", "/api/records/" + key(number), null).length() != VALUE_LENGTH) {
				throw new IOException("The record " + key(number) + " is wrong");
			}
		}
		catch (IOException ex) {
			if (this.errors.getAndIncrement() == 0) {
				ex.printStackTrace(System.out);
			}
		}
	}

	private static String key(long number) {
		return "user" + Utils.hash(number);
	}

	private static String line(long number) {
		byte[] value = new byte[VALUE_LENGTH / 4 * 3];
		ThreadLocalRandom.current().nextBytes(value);
		return key(number) + " " + Base64.getEncoder().encodeToString(value);
	}

	private String send(String method, String path, String body) throws IOException {
		int port = this.firstPort + ThreadLocalRandom.current().nextInt(Settings.REPLICAS);
		HttpURLConnection connection = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path)
			.toURL()
			.openConnection();
		connection.setRequestMethod(method);
		connection.setRequestProperty("Accept", "text/plain");
		if (body != null) {
			connection.setDoOutput(true);
			connection.setRequestProperty("Content-Type", "text/plain");
			connection.getOutputStream().write(body.getBytes(StandardCharsets.US_ASCII));
		}
		try (InputStream in = connection.getInputStream()) {
			return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
		}
	}

}
