package dev.viewstamped.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.HoldHistory.Fault;
import dev.viewstamped.faults.HoldHistory.Idle;
import dev.viewstamped.faults.harness.LocalGroup;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies locks under contention between the threads of three replicas and a client,
 * while one process at a time is killed, paused or partitioned.
 * <p>
 * A lock must never have two holders, and its fencing tokens must increase. Every waiting
 * thread must get the lock, and a dead process must not hold it for longer than the lease
 * plus one second.
 * <p>
 * {@code -Dlocks.minutes} sets the duration, and {@code -Dlocks.seed} the order of the
 * faults. Needs Linux, because each process resolves {@code localhost} to another
 * address, on which a relay cuts connections. The logs are in {@code target/locks}, with
 * thread dumps if a thread never got its lock.
 */
class LockVerification {

	private static final Duration TIME = Duration
		.ofSeconds((long) (60 * Double.parseDouble(System.getProperty("locks.minutes", "5"))));

	private static final long SEED = Long.getLong("locks.seed", System.currentTimeMillis());

	private static final int PROCESSES = LocalGroup.MEMBERS + 1;

	private static final int THREADS = 50;

	private static final int LOCKS = 50;

	private static final Duration LEASE = Duration.ofSeconds(3);

	/** A thread that waits longer than this for a lock is considered starved. */
	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private final List<Fault> faults = new ArrayList<>();

	@Test
	void locksHaveOneHolder() throws Exception {
		System.out.printf("-Dlocks.seed=%d, a lease of %s%n", SEED, LEASE);
		try (GuardedResource resource = new GuardedResource();
				LocalGroup group = new LocalGroup(ContendingApplication.PROGRAM, "locks/fight", PROCESSES,
						"--threads=" + THREADS, "--locks=" + LOCKS, "--resource=" + resource.port(),
						"--vr.locks.lease=" + LEASE)) {
			awaitAll(group, resource);
			long start = System.nanoTime();
			long end = start + TIME.toNanos();
			for (List<PlannedFault> deck = new ArrayList<>(); System.nanoTime() < end; deck.remove(0)) {
				if (deck.isEmpty()) {
					deck.addAll(shuffled());
				}
				inject(deck.get(0), group, resource);
			}
			check(resource, start);
		}
	}

	private List<PlannedFault> shuffled() {
		List<PlannedFault> all = new ArrayList<>(IntStream.range(0, PROCESSES)
			.boxed()
			.flatMap((process) -> List.of("kill", "stop", "cut off")
				.stream()
				.map((what) -> new PlannedFault(what, process)))
			.toList());
		Collections.shuffle(all, new Random(SEED + this.faults.size()));
		return all;
	}

	private void inject(PlannedFault fault, LocalGroup group, GuardedResource resource) throws Exception {
		int victim = fault.process();
		long from = System.nanoTime();
		switch (fault.what()) {
			case "kill" -> {
				group.process(victim).kill();
				TimeUnit.NANOSECONDS.sleep(LEASE.toNanos());
				group.restart(victim);
			}
			case "stop" -> {
				group.process(victim).signal("STOP");
				TimeUnit.NANOSECONDS.sleep(2 * LEASE.toNanos());
				group.process(victim).signal("CONT");
			}
			default -> {
				group.relay().cutOff(victim);
				TimeUnit.NANOSECONDS.sleep(2 * LEASE.toNanos());
				group.relay().cutOff(null);
			}
		}
		long over = System.nanoTime();
		awaitAll(group, resource);
		long until = System.nanoTime();
		this.faults.add(new Fault(fault.what(), victim, from, until));
		System.out.printf("%-10s %d: %5d ms until every thread acquired a lock again, %7d holds so far, %d refused%n",
				fault.what(), victim, TimeUnit.NANOSECONDS.toMillis(until - over), resource.holds().size(),
				resource.refused());
	}

	/**
	 * Wait until every thread has acquired a lock.
	 */
	private void awaitAll(LocalGroup group, GuardedResource resource) throws Exception {
		long now = System.nanoTime();
		try {
			Awaitility.await()
				.atMost(TIMEOUT)
				.pollInterval(Duration.ofMillis(50))
				.until(() -> starvedThreads(resource.latest(), now).isEmpty());
		}
		catch (ConditionTimeoutException ex) {
			for (ChildProcess process : group.processes()) {
				process.checkAlive();
				process.signal("QUIT");
			}
			TimeUnit.SECONDS.sleep(1);
			throw new AssertionError(
					"These threads (process-thread) have not acquired a lock for %s. Their stacks are in %s: %s"
						.formatted(TIMEOUT, group.folder(), starvedThreads(resource.latest(), now)),
					ex);
		}
	}

	private static List<String> starvedThreads(Map<String, Long> latest, long since) {
		return IntStream.range(0, PROCESSES * THREADS)
			.mapToObj((i) -> "%d-%d".formatted(i / THREADS, i % THREADS))
			.filter((thread) -> latest.getOrDefault(thread, Long.MIN_VALUE) < since)
			.toList();
	}

	private void check(GuardedResource resource, long start) {
		HoldHistory history = new HoldHistory(resource.holds(), this.faults);
		Idle idle = history.longestIdle(start);
		this.faults.forEach(System.out::println);
		System.out.printf("%d holds. Longest wait for a lock that had no holder: %s%n", history.holds().size(), idle);
		assertThat(resource.violations()).isEmpty();
		assertThat(history.violations()).isEmpty();
		assertThat(Duration.ofNanos(idle.nanos())).isLessThanOrEqualTo(LEASE.plusSeconds(1));
	}

	/**
	 * A fault to inject into a process.
	 */
	private record PlannedFault(String what, int process) {

	}

}
