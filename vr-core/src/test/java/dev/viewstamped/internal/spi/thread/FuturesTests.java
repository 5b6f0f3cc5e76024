package dev.viewstamped.internal.spi.thread;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Futures}.
 */
@Timeout(30)
class FuturesTests {

	@Test
	void joinBlocksInAPoolThatHasBeenStopped() throws Exception {
		CompletableFuture<String> future = new CompletableFuture<>();
		CompletableFuture<Thread> worker = new CompletableFuture<>();
		CompletableFuture<String> joined = new CompletableFuture<>();
		Semaphore stopped = new Semaphore(0);
		CountDownLatch joining = new CountDownLatch(1);
		ForkJoinPool pool = new ForkJoinPool(1);
		pool.execute(() -> {
			worker.complete(Thread.currentThread());
			stopped.acquireUninterruptibly();
			joining.countDown();
			joined.complete(Futures.join(future) + ", interrupted: " + Thread.interrupted());
		});
		Thread thread = worker.get();
		pool.shutdownNow();
		stopped.release();
		joining.await();
		try {
			while (thread.getState() != Thread.State.TIMED_WAITING) {
				assertThat(future.getNumberOfDependents()).isLessThan(10);
				Thread.sleep(1);
			}
		}
		finally {
			future.complete("done");
		}
		assertThat(joined.get()).isEqualTo("done, interrupted: true");
	}

}
