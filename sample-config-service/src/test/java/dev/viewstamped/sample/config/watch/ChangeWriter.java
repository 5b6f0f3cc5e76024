package dev.viewstamped.sample.config.watch;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.sample.config.Http;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Makes a change every 100 ms, and repeats each at the next replica until it is
 * acknowledged.
 */
public class ChangeWriter implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

	private final List<Long> revisions = new CopyOnWriteArrayList<>();

	private final List<Http> replicas;

	private final String application;

	private final Future<?> task;

	private int attempts;

	public ChangeWriter(List<String> baseUrls, String application) {
		this.replicas = baseUrls.stream().map(Http::new).toList();
		this.application = application;
		this.task = this.executor.scheduleAtFixedRate(this::write, 0, 100, TimeUnit.MILLISECONDS);
	}

	private void write() {
		String value = Integer.toString(this.revisions.size());
		HttpResponse<String> acknowledged = Awaitility.await("change " + value)
			.atMost(TIMEOUT)
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(20))
			.pollInSameThread()
			.ignoreException(IllegalStateException.class)
			.until(() -> this.replicas.get(this.attempts++ % this.replicas.size())
				.put("/api/v1/configs/" + this.application + "/prod/counter", value, "Idempotency-Key",
						this.application + value),
					(response) -> response.statusCode() / 100 == 2);
		this.revisions.add(Http.json(acknowledged).get("revision").asLong());
	}

	/**
	 * Wait until the given number of further changes has been acknowledged.
	 */
	public void awaitMore(int changes) throws ExecutionException, InterruptedException {
		int awaited = this.revisions.size() + changes;
		Awaitility.await().atMost(TIMEOUT).until(() -> this.task.isDone() || this.revisions.size() >= awaited);
		if (this.task.isDone()) {
			this.task.get();
		}
	}

	/**
	 * Stop writing, and verify that each watcher receives each change once and in order,
	 * without a reset or an error.
	 * @return the number of changes
	 */
	public int verifySeenBy(List<WatchClient> watchers) throws InterruptedException {
		this.executor.shutdown();
		assertThat(this.executor.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
		for (WatchClient watcher : watchers) {
			assertThat(watcher.await("change", this.revisions.size())).extracting(WatchClient.Event::revision)
				.isEqualTo(this.revisions);
			assertThat(watcher.events()).extracting(WatchClient.Event::name).containsOnly("ready", "change");
		}
		return this.revisions.size();
	}

	@Override
	public void close() {
		this.executor.shutdownNow();
	}

}
