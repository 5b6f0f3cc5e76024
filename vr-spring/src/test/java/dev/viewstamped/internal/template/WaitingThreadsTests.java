package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link WaitingThreads}.
 */
class WaitingThreadsTests {

	private static final Duration LONG = Duration.ofHours(1);

	private final WaitingThreads threads = new WaitingThreads();

	@Test
	void awaitReturnsImmediateOrDelayedValue() throws Exception {
		assertThat(this.threads.await(CompletableFuture.completedFuture("a"), Duration.ZERO)).isEqualTo("a");
		CompletableFuture<String> later = new CompletableFuture<>();
		Thread completer = new Thread(() -> later.complete("b"));
		completer.start();
		assertThat(this.threads.await(later, LONG)).isEqualTo("b");
		completer.join();
	}

	@Test
	void awaitPropagatesFailureOfFuture() {
		IllegalStateException failure = new IllegalStateException("broken");
		assertThatExceptionOfType(ExecutionException.class)
			.isThrownBy(() -> this.threads.await(CompletableFuture.failedFuture(failure), LONG))
			.withCause(failure);
	}

	@Test
	void eachWaiterTimesOutIndependently() throws Exception {
		CompletableFuture<String> pending = new CompletableFuture<>();
		CountDownLatch ended = new CountDownLatch(1);
		Thread other = new Thread(() -> {
			try {
				this.threads.await(pending, LONG);
			}
			catch (InterruptedException ex) {
				ended.countDown();
			}
			catch (ExecutionException | TimeoutException ex) {
				throw new IllegalStateException(ex);
			}
		});
		other.start();
		for (int i = 0; i < 2; i++) {
			long sinceNanos = System.nanoTime();
			assertThatExceptionOfType(TimeoutException.class)
				.isThrownBy(() -> this.threads.await(new CompletableFuture<>(), Duration.ofMillis(300)));
			assertThat(System.nanoTime() - sinceNanos).isGreaterThanOrEqualTo(300_000_000);
		}
		assertThat(pending).isNotDone();
		other.interrupt();
		ended.await();
		assertThat(pending).isNotDone();
	}

}
