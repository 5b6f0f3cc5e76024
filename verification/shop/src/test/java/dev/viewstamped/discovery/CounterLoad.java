package dev.viewstamped.discovery;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Increments the counter at all instances, as one logged-in customer. Each acknowledged
 * value must be new, and must exceed all that were acknowledged before its request. A
 * lost write breaks both rules.
 */
final class CounterLoad {

	/** Each keeps to one instance, so that a slow one does not hold up all of them. */
	private static final int WRITERS = 7;

	private final Customer customer;

	private final Collection<Integer> hosts;

	private final ExecutorService executor = Executors.newFixedThreadPool(WRITERS);

	private final List<Future<?>> writers = new ArrayList<>();

	private final NavigableSet<Long> acknowledged = new TreeSet<>();

	private final AtomicLong failed = new AtomicLong();

	private long lastNanos;

	private long longestPauseNanos;

	private long slowestNanos;

	private volatile boolean stopped;

	CounterLoad(Customer customer, Collection<Integer> hosts) {
		this.customer = customer;
		this.hosts = hosts;
	}

	void start() {
		this.lastNanos = System.nanoTime();
		for (int i = 0; i < WRITERS; i++) {
			int writer = i;
			this.writers.add(this.executor.submit(() -> {
				while (!this.stopped) {
					List<Integer> current = List.copyOf(this.hosts);
					if (!current.isEmpty()) {
						write(current.get(writer % current.size()));
					}
					Thread.sleep(250);
				}
				return null;
			}));
		}
	}

	private void write(int host) throws InterruptedException {
		long before = highest();
		long sentNanos = System.nanoTime();
		try {
			HttpResponse<String> response = this.customer.send(host, "POST", "/counter");
			if (response.statusCode() == 200) {
				acknowledge(Long.parseLong(response.body()), before, sentNanos);
				return;
			}
			boolean sessionNotSaved = response.statusCode() == 500
					&& response.body().contains("\"code\":\"session-not-saved\"");
			if (!sessionNotSaved) {
				// A customer who was logged out gets 302 or 403
				assertThat(response.statusCode()).as("host %s: %s", host, response.body()).isIn(503, 504);
			}
			this.failed.incrementAndGet();
		}
		catch (IOException ex) {
			this.failed.incrementAndGet();
		}
	}

	private synchronized void acknowledge(long value, long before, long sentNanos) {
		assertThat(value).isGreaterThan(before);
		assertThat(this.acknowledged.add(value)).as("%s is acknowledged once", value).isTrue();
		long now = System.nanoTime();
		this.longestPauseNanos = Math.max(this.longestPauseNanos, now - this.lastNanos);
		this.slowestNanos = Math.max(this.slowestNanos, now - sentNanos);
		this.lastNanos = now;
	}

	private synchronized long highest() {
		return this.acknowledged.isEmpty() ? 0 : this.acknowledged.last();
	}

	/**
	 * Wait for further writes, and print the figures of the phase that has ended.
	 * @return the longest pause between two writes
	 */
	Duration endPhase(String name) throws ExecutionException, InterruptedException {
		long target = highest() + 100;
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> highest() >= target || this.writers.stream().anyMatch(Future::isDone));
		for (Future<?> writer : this.writers) {
			if (writer.isDone()) {
				writer.get();
			}
		}
		synchronized (this) {
			System.out.printf(
					"%s: longest write pause %d ms, slowest write %d ms. So far %d writes acknowledged, %d failed%n",
					name, TimeUnit.NANOSECONDS.toMillis(this.longestPauseNanos),
					TimeUnit.NANOSECONDS.toMillis(this.slowestNanos), this.acknowledged.size(), this.failed.get());
			Duration pause = Duration.ofNanos(this.longestPauseNanos);
			this.longestPauseNanos = 0;
			this.slowestNanos = 0;
			return pause;
		}
	}

	long failures() {
		return this.failed.get();
	}

	void stop() {
		this.stopped = true;
		this.executor.shutdown();
	}

	/**
	 * Stop, and check the counter at every instance.
	 */
	void verify() throws ExecutionException, InterruptedException, IOException {
		stop();
		for (Future<?> writer : this.writers) {
			writer.get();
		}
		for (int host : this.hosts) {
			assertThat(this.customer.get(host, "/counter").asLong()).isBetween(highest(),
					this.acknowledged.size() + this.failed.get());
		}
	}

}
