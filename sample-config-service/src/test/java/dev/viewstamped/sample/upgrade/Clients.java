package dev.viewstamped.sample.upgrade;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writers and readers that call any available replica, as the clients of a Kubernetes
 * Service do, and retry calls that did not take effect. Each register has two writers and
 * one reader at a time.
 */
final class Clients implements AutoCloseable {

	private static final String PATH = "/api/v1/configs/upgrade/default";

	private static final int CALLS_PER_REGISTER = 100;

	private final Supplier<List<String>> urls;

	private final RegisterHistory history;

	private final WriteGaps gaps;

	private final HttpClient http = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.connectTimeout(Duration.ofMillis(500))
		.build();

	private final JsonMapper json = JsonMapper.builder().build();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<Future<?>> running = new ArrayList<>();

	private final Queue<String> errors = new ConcurrentLinkedQueue<>();

	private final Queue<String> unanswered = new ConcurrentLinkedQueue<>();

	private final LongAdder retries = new LongAdder();

	private final Duration timeout;

	private final long pauseMillis;

	private volatile boolean stopped;

	/**
	 * Create the clients without starting them.
	 * @param urls supplies the URLs that currently accept requests
	 * @param history the history that records the calls
	 * @param gaps the monitor that records acknowledged writes
	 * @param timeout how long each client waits for a response
	 * @param pauseMillis how long each client pauses after a call
	 */
	Clients(Supplier<List<String>> urls, RegisterHistory history, WriteGaps gaps, Duration timeout, long pauseMillis) {
		this.urls = urls;
		this.history = history;
		this.gaps = gaps;
		this.timeout = timeout;
		this.pauseMillis = pauseMillis;
	}

	/**
	 * Start the clients.
	 * @param writers the number of writers, which is twice the number of readers
	 */
	void start(int writers) {
		for (int writer = 0; writer < writers; writer++) {
			int number = writer;
			this.running.add(this.threads.submit(() -> run("w" + number, "pair" + number / 2, true)));
			if (writer % 2 == 0) {
				this.running.add(this.threads.submit(() -> run("r" + number, "pair" + number / 2, false)));
			}
		}
	}

	/**
	 * Stop the clients and wait for their calls to finish.
	 * @return the errors that were not retryable
	 */
	List<String> stop() throws Exception {
		this.stopped = true;
		for (Future<?> client : this.running) {
			client.get();
		}
		System.out.println("Retried calls: " + this.retries.sum());
		return List.copyOf(this.errors);
	}

	/**
	 * Return the writes with an unknown outcome.
	 * @return a description of each failure
	 */
	List<String> unanswered() {
		return List.copyOf(this.unanswered);
	}

	/**
	 * Read all registers from one replica.
	 */
	void readAll(String url) throws IOException, InterruptedException {
		long invoked = System.nanoTime();
		HttpResponse<String> response = this.http.send(HttpRequest.newBuilder(URI.create(url + PATH)).build(),
				HttpResponse.BodyHandlers.ofString());
		Map<String, String> values = new HashMap<>();
		this.json.readTree(response.body())
			.path("entries")
			.forEachEntry((register, entry) -> values.put(register, entry.path("value").stringValue()));
		this.history.readAll(values, invoked, System.nanoTime());
	}

	private void run(String name, String pair, boolean writes) {
		try {
			for (long call = 0; !this.stopped; call++) {
				String register = pair + "-" + call / CALLS_PER_REGISTER;
				if (writes) {
					put(register, name + "-" + call);
				}
				else {
					get(register);
				}
				TimeUnit.MILLISECONDS.sleep(this.pauseMillis);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void put(String register, String value) throws InterruptedException {
		String body = "{\"value\":\"" + value + "\"}";
		while (true) {
			long invoked = System.nanoTime();
			HttpResponse<String> response = send(register,
					(request) -> request.header("Content-Type", "application/json")
						.PUT(HttpRequest.BodyPublishers.ofString(body)));
			if (response != null && (response.statusCode() == 200 || response.statusCode() == 201)) {
				this.history.wrote(register, value, invoked, System.nanoTime());
				this.gaps.acknowledged();
				return;
			}
			if (response == null || response.statusCode() == 504) {
				// The write may still take effect, so a retry could write the value
				// twice
				this.history.wrote(register, value, invoked, Long.MAX_VALUE);
				this.unanswered
					.add("PUT " + register + ": " + ((response != null) ? response.body() : "the connection ended"));
				return;
			}
			else if (!shouldRetry(response)) {
				this.errors.add("PUT " + register + ": " + response.statusCode() + " " + response.body());
				return;
			}
		}
	}

	private void get(String register) throws InterruptedException {
		long invoked = System.nanoTime();
		HttpResponse<String> response = send(register, HttpRequest.Builder::GET);
		if (response == null) {
			return;
		}
		if (response.statusCode() == 200) {
			this.history.read(register, this.json.readTree(response.body()).path("value").stringValue(), invoked,
					System.nanoTime());
		}
		else if (response.statusCode() == 404) {
			this.history.read(register, null, invoked, System.nanoTime());
		}
		else if (!shouldRetry(response)) {
			this.errors.add("GET " + register + ": " + response.statusCode() + " " + response.body());
		}
	}

	private boolean shouldRetry(HttpResponse<String> response) throws InterruptedException {
		boolean again = response.statusCode() == 503 || response.statusCode() == 429;
		if (again) {
			this.retries.increment();
			TimeUnit.MILLISECONDS.sleep(10);
		}
		return again;
	}

	/**
	 * Send a request to a random replica, trying another if the connection fails.
	 * @return the response, or {@code null} if the outcome is unknown
	 */
	private @Nullable HttpResponse<String> send(String register, Method method) throws InterruptedException {
		while (true) {
			List<String> endpoints = this.urls.get();
			if (!endpoints.isEmpty()) {
				String url = endpoints.get(ThreadLocalRandom.current().nextInt(endpoints.size()));
				HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + PATH + "/" + register))
					.timeout(this.timeout);
				try {
					return this.http.send(method.of(request).build(), HttpResponse.BodyHandlers.ofString());
				}
				catch (ConnectException | HttpConnectTimeoutException ex) {
					this.retries.increment();
				}
				catch (IOException ex) {
					this.retries.increment();
					return null;
				}
			}
			TimeUnit.MILLISECONDS.sleep(10);
		}
	}

	@Override
	public void close() {
		this.stopped = true;
		this.threads.shutdownNow();
	}

	@FunctionalInterface
	private interface Method {

		HttpRequest.Builder of(HttpRequest.Builder request);

	}

}
