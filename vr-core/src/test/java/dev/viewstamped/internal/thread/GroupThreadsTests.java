package dev.viewstamped.internal.thread;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.viewstamped.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GroupThreads}.
 */
class GroupThreadsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@RegisterExtension
	final CapturedLog log = new CapturedLog();

	private final GroupThreads threads = new GroupThreads();

	@AfterEach
	void close() {
		this.threads.close();
	}

	@Test
	void threadInheritsNothingFromTheThreadThatRequestsIt() {
		InheritableThreadLocal<String> context = new InheritableThreadLocal<>();
		CompletableFuture<String> inherited = new CompletableFuture<>();
		CompletableFuture<Thread> created = new CompletableFuture<>();
		Thread caller = new Thread(() -> {
			context.set("caller");
			created.complete(this.threads.numbered("test").newThread(() -> inherited.complete(context.get())));
		});
		caller.setContextClassLoader(ClassLoader.getPlatformClassLoader());
		caller.setPriority(Thread.MIN_PRIORITY);
		caller.start();
		Thread thread = created.join();
		assertThat(thread).returns("vr-test-1", Thread::getName)
			.returns(true, Thread::isDaemon)
			.returns(Thread.NORM_PRIORITY, Thread::getPriority)
			.returns(Thread.currentThread().getContextClassLoader(), Thread::getContextClassLoader);
		thread.start();
		assertThat(inherited).succeedsWithin(TIMEOUT).isNull();
	}

	@Test
	void uncaughtExceptionIsLogged() throws InterruptedException {
		Thread thread = this.threads.newThread("test", GroupThreadsTests::fail);
		thread.start();
		thread.join();
		assertThat(this.log.text()).contains("Uncaught exception in thread vr-test", "deliberate");
	}

	@Test
	void deathOfAThreadThatNothingReplacesIsFatal() throws InterruptedException {
		AtomicInteger reports = new AtomicInteger();
		this.threads.onFatalError((failure) -> {
			if (reports.incrementAndGet() == 1) {
				throw new OutOfMemoryError("The first report finds no memory either");
			}
		});
		for (Thread thread : List.of(this.threads.numbered("pooled").newThread(GroupThreadsTests::fail),
				this.threads.newThread("test", GroupThreadsTests::fail))) {
			thread.start();
			thread.join();
		}
		assertThat(reports).hasValue(2);
	}

	@Test
	void errorInAScheduledTaskIsFatal() {
		CompletableFuture<Void> reported = new CompletableFuture<>();
		this.threads.onFatalError((failure) -> reported.complete(null));
		this.threads.scheduler().execute(() -> {
			throw new OutOfMemoryError("deliberate");
		});
		assertThat(reported).succeedsWithin(TIMEOUT);
	}

	@Test
	void failedScheduledTaskIsLogged() {
		this.threads.scheduler().execute(GroupThreadsTests::fail);
		assertThat(this.threads.scheduler().submit(() -> Thread.currentThread().getName())).succeedsWithin(TIMEOUT)
			.isEqualTo("vr-scheduler");
		assertThat(this.log.text()).contains("A scheduled task failed", "deliberate");
	}

	@Test
	void periodicTaskRunsAgainAfterAFailure() throws InterruptedException {
		CountDownLatch runs = new CountDownLatch(2);
		this.threads.repeat(Duration.ofMillis(1), () -> {
			runs.countDown();
			if (runs.getCount() > 0) {
				fail();
			}
		});
		assertThat(runs.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
		assertThat(this.log.text()).contains("A periodic task failed", "deliberate");
	}

	@Test
	void closeStopsTheSchedulerThread() throws Exception {
		Thread scheduler = this.threads.scheduler().submit(Thread::currentThread).get();
		this.threads.repeat(Duration.ofHours(1), Thread::yield);
		this.threads.close();
		scheduler.join(TIMEOUT.toMillis());
		assertThat(scheduler.isAlive()).isFalse();
	}

	private static void fail() {
		throw new IllegalStateException("deliberate");
	}

}
