package dev.viewstamped.faults.harness;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.faults.harness.Browser.Response;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An HTTP client that repeats a request at one replica after another until it succeeds.
 * It fails on any response that does not call for a retry. Thread-safe.
 */
public final class RetryingClient {

	/** The header that has the number of the attempt. */
	public static final String ATTEMPT = "Attempt";

	private static final Set<Integer> RETRYABLE = Set.of(Response.NONE, 429, 503, 504);

	private static final Duration PAUSE = Duration.ofMillis(20);

	private final Map<Integer, Long> statuses = new ConcurrentSkipListMap<>();

	/**
	 * Send a request with an idempotency key.
	 * @param replica the replica for the first attempt
	 */
	public <T> Success<T> post(int replica, String path, String key, Class<T> type) {
		long start = System.nanoTime();
		for (int attempt = 1;; attempt++) {
			Response response = new Browser().send((replica + attempt - 1) % LocalGroup.MEMBERS, "POST", path, "",
					Map.of("Idempotency-Key", key, ATTEMPT, Integer.toString(attempt)));
			this.statuses.merge(response.status(), 1L, Long::sum);
			if (response.status() == 200) {
				return new Success<>(JsonMapper.shared().readValue(response.body(), type), attempt);
			}
			pauseAfter(response, path + " with the key " + key, start);
		}
	}

	/**
	 * Read from one replica, and from no other.
	 */
	public static <T> T get(int replica, String path, Class<T> type) {
		long start = System.nanoTime();
		while (true) {
			Response response = new Browser().get(replica, path);
			if (response.status() == 200) {
				return JsonMapper.shared().readValue(response.body(), type);
			}
			pauseAfter(response, path + " at replica " + replica, start);
		}
	}

	private static void pauseAfter(Response response, String request, long startNanos) {
		assertThat(response.status()).as("status of %s (%s)", request, response.body()).isIn(RETRYABLE);
		assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
			.as("time until %s succeeds (%s)", request, response)
			.isLessThan(GroupDriver.TIMEOUT);
		assertThat(Thread.currentThread().isInterrupted()).as("the test has ended").isFalse();
		LockSupport.parkNanos(PAUSE.toNanos());
	}

	@Override
	public String toString() {
		return "Responses to commands by status (0 means no response): " + this.statuses;
	}

	/**
	 * A successful response.
	 *
	 * @param body the body
	 * @param attempt the number of the attempt that received it, starting with 1
	 * @param <T> the type of the body
	 */
	public record Success<T>(T body, int attempt) {
	}

}
