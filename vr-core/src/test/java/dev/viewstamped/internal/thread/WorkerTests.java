package dev.viewstamped.internal.thread;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.internal.spi.thread.Worker;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Worker}.
 */
class WorkerTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	@AutoClose
	private final GroupThreads threads = new GroupThreads();

	private final Worker worker = new Worker(this.threads, "test");

	@Test
	void stopEndsTaskThatWaits() {
		this.worker.start(new CountDownLatch(1)::await);
		assertThat(this.worker.isAlive()).isTrue();
		this.worker.stop(TIMEOUT);
		assertThat(this.worker.isAlive()).isFalse();
	}

	@Test
	void stepIsRepeatedAfterAnError() throws InterruptedException {
		CountDownLatch runs = new CountDownLatch(2);
		this.worker.startRepeating(() -> {
			runs.countDown();
			throw new OutOfMemoryError("deliberate");
		});
		assertThat(runs.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
		this.worker.stop(TIMEOUT);
		assertThat(this.worker.isAlive()).isFalse();
	}

	@Test
	void stepThatConsumesInterruptIsNotRepeatedUntilNextStart() throws InterruptedException {
		for (int start = 0; start < 2; start++) {
			CountDownLatch running = new CountDownLatch(1);
			this.worker.startRepeating(() -> {
				running.countDown();
				while (!Thread.interrupted()) {
					LockSupport.park();
				}
				return Duration.ZERO;
			});
			assertThat(running.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
			this.worker.stop(TIMEOUT);
			assertThat(this.worker.isAlive()).isFalse();
		}
	}

}
