package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.thread.GroupThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class BackgroundThreadsTests {

	private final Mailbox mailbox = new Mailbox(1 << 20);

	private final BackgroundThreads background = new BackgroundThreads(this.mailbox, new GroupThreads());

	private final List<Object> results = new ArrayList<>();

	@AfterEach
	void close() {
		this.background.close();
	}

	@Test
	void resultsComeThroughTheMailboxInOrder() {
		for (int i = 0; i < 5; i++) {
			int number = i;
			this.background.run(() -> number, this.results::add, this.results::add);
		}
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.mailbox.size() == 5);
		assertThat(this.results).isEmpty();
		drainMailbox();
		assertThat(this.results).containsExactly(0, 1, 2, 3, 4);
	}

	@Test
	void workRunsOnLowPriorityDaemonThread() {
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		this.background.run(() -> thread.complete(Thread.currentThread()), this.results::add, this.results::add);
		assertThat(thread).succeedsWithin(Duration.ofSeconds(20))
			.matches(Thread::isDaemon)
			.returns(Thread.MIN_PRIORITY, Thread::getPriority)
			.returns("vr-background", Thread::getName);
	}

	@Test
	void slowQueriesDelayOnlyTheirOwnKind() throws InterruptedException {
		BackgroundExecutor slow = this.background.forQueries();
		Semaphore started = new Semaphore(0);
		CountDownLatch gate = new CountDownLatch(1);
		for (int i = 0; i <= slow.parallelism(); i++) {
			slow.run(() -> {
				started.release();
				await(gate);
				return "slow";
			}, this.results::add, this.results::add);
		}
		started.acquire(slow.parallelism());
		this.background.forQueries().run(() -> "quick", this.results::add, this.results::add);
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> this.mailbox.size() == 1);
		assertThat(started.availablePermits()).as("slow queries beyond the limit").isZero();
		gate.countDown();
		started.acquire();
	}

	@Test
	void failureIsDeliveredToCallback() {
		AssertionError failure = new AssertionError("broken");
		this.background.run(() -> {
			throw failure;
		}, this.results::add, this.results::add);
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.mailbox.size() == 1);
		drainMailbox();
		assertThat(this.results).containsExactly(failure);
	}

	@Test
	void nothingIsDeliveredAfterClose() throws InterruptedException {
		this.background.run(() -> 1, this.results::add, this.results::add);
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.mailbox.size() == 1);
		CountDownLatch running = new CountDownLatch(1);
		CountDownLatch gate = new CountDownLatch(1);
		this.background.run(() -> {
			running.countDown();
			await(gate);
			return 2;
		}, this.results::add, this.results::add);
		this.background.run(() -> this.results.add("begun"), this.results::add, this.results::add);
		running.await();
		this.background.close();
		gate.countDown();
		this.background.run(() -> 3, this.results::add, this.results::add);
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.mailbox.size() == 2);
		drainMailbox();
		assertThat(this.results).isEmpty();
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Process the mailbox. Result events do not use the replica, so {@code null} is
	 * passed.
	 */
	@SuppressWarnings("NullAway")
	private void drainMailbox() {
		this.mailbox.drain((event) -> ((LoopEvent.ForReplica) event).handle(null));
	}

}
