package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spring.context.GroupReadyPublisher;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/**
 * The running members of a test's group. Waits for their background work, each time for a
 * limited time.
 */
final class GroupUnderTest {

	private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

	private final Supplier<List<ConfigurableApplicationContext>> contexts;

	private final Duration timeout;

	GroupUnderTest(Supplier<List<ConfigurableApplicationContext>> contexts, Duration timeout) {
		this.contexts = contexts;
		this.timeout = timeout;
	}

	Duration timeout() {
		return this.timeout;
	}

	List<ReplicaGroup> members() {
		return this.contexts.get()
			.stream()
			.filter(ConfigurableApplicationContext::isActive)
			.map((context) -> context.getBean(ReplicaGroup.class))
			.toList();
	}

	/**
	 * Return the primary, waiting until there is one.
	 */
	ReplicaGroup primary() {
		long startNanos = System.nanoTime();
		while (true) {
			for (ReplicaGroup member : members()) {
				if (member.monitor().status().isPrimary()) {
					return member;
				}
			}
			pause(startNanos, "a primary");
		}
	}

	/**
	 * Wait until the listeners of {@link GroupReadyEvent} have returned.
	 */
	void awaitReadyListeners() {
		long startNanos = System.nanoTime();
		for (ReplicaGroup member : members()) {
			while (member.extension(GroupReadyPublisher.class).orElseThrow().isPending()) {
				pause(startNanos, "the group to become ready, and for the listeners of GroupReadyEvent to return");
			}
		}
	}

	void retryDeliveries() {
		members().forEach((member) -> events(member).retryDeliveries());
	}

	/**
	 * Wait until the available members have applied the same commands, and their
	 * listeners have nothing to do, including for commands that the listeners themselves
	 * send.
	 */
	void awaitListeners() {
		whenSettled(() -> true);
	}

	/**
	 * Make an observation once the {@linkplain #awaitListeners() listeners are done}, and
	 * repeat it if a command was applied in the meantime.
	 */
	<T> T whenSettled(Supplier<T> observation) {
		long startNanos = System.nanoTime();
		while (true) {
			List<ReplicaGroup> members = members().stream()
				.filter((member) -> member.monitor().status().available())
				.toList();
			Set<Long> applied = appliedNumbers(members);
			List<String> busy = members.stream().flatMap((member) -> events(member).flush().stream()).toList();
			if (busy.isEmpty() && applied.size() == 1) {
				T observed = observation.get();
				if (applied.equals(appliedNumbers(members))) {
					return observed;
				}
			}
			pause(startNanos, busy.isEmpty() ? "all members to apply the same commands" : "the listeners " + busy);
		}
	}

	private static Set<Long> appliedNumbers(List<ReplicaGroup> members) {
		return members.stream().map((member) -> member.service().changes().appliedNumber()).collect(Collectors.toSet());
	}

	private static EventExtension events(ReplicaGroup member) {
		return member.extension(EventExtension.class).orElseThrow();
	}

	private void pause(long startNanos, String awaited) {
		Assert.state(!Thread.currentThread().isInterrupted(), () -> "Interrupted while waiting for " + awaited);
		Assert.state(System.nanoTime() - startNanos < this.timeout.toNanos(),
				() -> "Still waiting for %s after %s".formatted(awaited, this.timeout));
		LockSupport.parkNanos(POLL_NANOS);
	}

	/**
	 * Wait for a future that completes within a time limit of its own.
	 */
	static <T> T await(Future<T> future) {
		try {
			return future.get();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("The group under test failed: " + ex.getMessage(), ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for the group under test", ex);
		}
	}

}
