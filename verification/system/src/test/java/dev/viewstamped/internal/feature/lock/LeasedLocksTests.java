package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.viewstamped.Command;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for locks in a group of three.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("thorough")
class LeasedLocksTests {

	private static final Duration LEASE = Duration.ofSeconds(2);

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static EmbeddedVrCluster group;

	@BeforeAll
	static void start() {
		group = EmbeddedVrCluster.of(Application.class).property("vr.locks.lease", LEASE).build();
		group.start();
	}

	@AfterAll
	static void stop() {
		group.close();
	}

	@Test
	void lockIsExclusiveAcrossThreadsAndProcesses() throws Exception {
		int rounds = 25;
		AtomicInteger holders = new AtomicInteger();
		long[] state = new long[2];
		ExecutorService threads = Executors.newCachedThreadPool();
		List<Future<?>> running = new ArrayList<>();
		for (int i = 0; i < 12; i++) {
			ReplicatedLocks locks = locks(i % 3);
			running.add(threads.submit(() -> {
				for (int round = 0; round < rounds; round++) {
					try (HeldLock lock = locks.lock("shared")) {
						assertThat(holders.incrementAndGet()).isEqualTo(1);
						assertThat(lock.fencingToken()).isGreaterThanOrEqualTo(state[0]);
						state[0] = lock.fencingToken();
						state[1]++;
						holders.decrementAndGet();
					}
				}
				return null;
			}));
		}
		for (Future<?> each : running) {
			each.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
		}
		threads.shutdown();
		assertThat(state[1]).isEqualTo(12 * rounds);
	}

	@Test
	void cachedLockIsGrantedToNextRequester() throws Exception {
		acquire(0, "kept").close();
		HeldLock first = acquire(0, "kept");
		first.close();
		HeldLock again = acquire(0, "kept");
		assertThat(again.fencingToken()).as("no message").isEqualTo(first.fencingToken());
		assertThat(first.isHeld()).isFalse();
		assertThat(locks(1).tryLock("kept", Duration.ZERO)).as("in use").isNull();
		again.close();
		try (HeldLock next = acquire(1, "kept")) {
			assertThat(next.fencingToken()).isGreaterThan(first.fencingToken());
			assertThat(locks(0).tryLock("kept", Duration.ZERO)).isNull();
		}
	}

	@Test
	void timedOutOrInterruptedRequestLeavesNoWaiter() throws Exception {
		try (HeldLock held = acquire(0, "busy")) {
			assertThat(locks(1).tryLock("busy", Duration.ofMillis(50))).isNull();
			Thread.currentThread().interrupt();
			assertThatThrownBy(() -> locks(1).lock("busy")).isInstanceOf(InterruptedException.class);
			Awaitility.await()
				.atMost(TIMEOUT)
				.until(() -> operations(2).query(new ListLocks("busy", 1)).get(0).waiting() == 0);
			assertThat(held.isHeld()).isTrue();
		}
	}

	@Test
	void operatorCanForceRelease() throws Exception {
		HeldLock held = acquire(0, "broken");
		CountDownLatch lost = new CountDownLatch(1);
		held.onLoss(lost::countDown);
		assertThat(operations(1).execute(new BreakLock("broken", held.fencingToken()))).isTrue();
		assertThat(lost.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
		assertThat(held.isHeld()).isFalse();
		assertThat(held.release()).isFalse();
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void crashOfHolderFreesItsLocksEvenIfItWasPrimary() throws Exception {
		int dead = group.primary();
		int survivor = (dead + 1) % 3;
		HeldLock held = acquire(dead, "orphan");
		CountDownLatch lost = new CountDownLatch(1);
		held.onLoss(lost::countDown);
		long killedNanos = System.nanoTime();
		Future<Long> granted = Executors.newSingleThreadExecutor().submit(() -> {
			HeldLock next = locks(survivor).lock("orphan");
			assertThat(lost.getCount()).as("the holder was notified first").isZero();
			assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
			return System.nanoTime();
		});
		group.kill(dead);
		long nanos = granted.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS) - killedNanos;
		assertThat(Duration.ofNanos(nanos)).isLessThan(LEASE.plusSeconds(1));
	}

	private static HeldLock acquire(int memberId, String name) throws InterruptedException {
		return Objects.requireNonNull(locks(memberId).tryLock(name, Duration.ZERO));
	}

	private static ReplicatedLocks locks(int memberId) {
		return group.replica(memberId).getBean(ReplicatedLocks.class);
	}

	private static VrOperations operations(int memberId) {
		return group.replica(memberId).getBean(VrOperations.class);
	}

	record Nothing() implements Command<Void> {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@ReplicatedCommand("nothing")
		void nothing(Nothing command) {
		}

	}

}
