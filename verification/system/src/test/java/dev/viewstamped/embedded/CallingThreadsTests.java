package dev.viewstamped.embedded;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.ListLocks;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests blocking calls from the common pool, and from thousands of virtual threads.
 */
@Tag("thorough")
@Timeout(180)
@SuppressWarnings("NullAway")
class CallingThreadsTests {

	private static EmbeddedVrCluster cluster;

	private static Counters counters;

	private static ReplicatedLocks locks;

	@BeforeAll
	static void start() {
		cluster = EmbeddedVrCluster.of(Application.class, Counters.class)
			.size(1)
			.property("vr.timing.request-timeout", "60s")
			.property("vr.locks.lease", "60s")
			.property("vr.pipeline.max-requests", 512)
			.build();
		cluster.start();
		counters = cluster.replica(0).getBean(Counters.class);
		locks = cluster.replica(0).getBean(ReplicatedLocks.class);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void waitRunsNoOtherTaskInsideALock() {
		ReentrantLock lock = new ReentrantLock();
		inCommonPool(20, () -> {
			lock.lock();
			try {
				counters.set("local", counters.get("local") + 1);
			}
			finally {
				lock.unlock();
			}
		});
		inCommonPool(20, () -> withLock("shared", () -> counters.set("shared", counters.get("shared") + 1)));
		assertThat(List.of(counters.get("local"), counters.get("shared"))).containsOnly(20);
	}

	@Test
	void moreCallersThanTheCommonPoolCanReplaceAllSucceed() {
		inCommonPool(600, () -> counters.add("pool", 2));
		assertThat(counters.get("pool")).isEqualTo(600);
	}

	private static void inCommonPool(int tasks, Runnable task) {
		CompletableFuture.completedFuture(null)
			.thenComposeAsync((_) -> CompletableFuture.allOf(IntStream.range(0, tasks)
				.mapToObj((_) -> CompletableFuture.runAsync(task))
				.toArray(CompletableFuture<?>[]::new)))
			.orTimeout(60, TimeUnit.SECONDS)
			.join();
	}

	@Test
	void virtualThreadsWaitForRoom() {
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
			IntStream.range(0, 10_000).forEach((_) -> threads.execute(() -> counters.add("virtual", 0)));
		}
		assertThat(counters.get("virtual")).isEqualTo(10_000);
	}

	@Test
	void waitersForALockSendNoQueriesAndKeepTheirOrder() throws InterruptedException {
		MeterRegistry meters = cluster.replica(0).getBean(MeterRegistry.class);
		VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
		List<Integer> served = new CopyOnWriteArrayList<>();
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor(); HeldLock _ = locks.lock("queue")) {
			for (int i = 0; i < 200; i++) {
				int number = i;
				threads.execute(() -> withLock("queue", () -> served.add(number)));
				Awaitility.await()
					.pollDelay(Duration.ZERO)
					.pollInterval(Duration.ofMillis(1))
					.pollInSameThread()
					.until(() -> vr.query(new ListLocks("queue", 1)).getFirst().waiting() > number);
			}
			Thread.sleep(1500);
			assertThat(meters.find("vr.request").tag("command", "vr.lock.find").timers()).isEmpty();
		}
		assertThat(served).hasSize(200).isSorted();
	}

	@Test
	void crowdForALockIsNotShed() throws InterruptedException {
		MeterRegistry meters = cluster.replica(0).getBean(MeterRegistry.class);
		VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor(); HeldLock _ = locks.lock("crowd")) {
			for (int i = 0; i < 2000; i++) {
				threads.submit(() -> {
					locks.tryLock("crowd", Duration.ofMinutes(2)).close();
					return null;
				});
			}
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.ignoreExceptions()
				.until(() -> vr.query(new ListLocks("crowd", 1)).getFirst().waiting() == 2000);
		}
		assertThat(meters.find("vr.request").tag("command", "vr.lock.claim").timers())
			.extracting((timer) -> timer.getId().getTag("outcome"))
			.containsOnly("success");
	}

	@Test
	void nameOfALockStaysShortAndOnOneLine() {
		assertThatIllegalArgumentException().isThrownBy(() -> locks.lock("a\nb".repeat(3_000_000)))
			.extracting(Throwable::getMessage)
			.asString()
			.hasLineCount(1)
			.hasSizeLessThan(2000);
	}

	@Test
	void resultIsRefusedWhileItIsWritten() {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(counters::endless)
			.withMessageContaining("pages");
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(counters::endlessForJackson)
			.withMessageContaining("pages");
	}

	private static void withLock(String name, Runnable work) {
		try (HeldLock _ = locks.lock(name)) {
			work.run();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	static class Counters {

		private final ReplicatedMap<String, Integer> values;

		Counters(ReplicatedState state) {
			this.values = state.map("values", String.class, Integer.class);
		}

		@ReplicatedQuery("get")
		int get(String name) {
			return Objects.requireNonNullElse(this.values.get(name), 0);
		}

		@ReplicatedCommand("set")
		void set(String name, int value) {
			this.values.put(name, value);
		}

		@ReplicatedCommand("add")
		void add(String name, int millis) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
			this.values.put(name, get(name) + 1);
		}

		@ReplicatedQuery("endless")
		List<String> endless() {
			return new ArrayList<>(Collections.nCopies(100_000, "a".repeat(100_000)));
		}

		@ReplicatedQuery("endless-for-jackson")
		List<URI> endlessForJackson() {
			return Collections.nCopies(100_000, URI.create("a".repeat(100_000)));
		}

	}

}
