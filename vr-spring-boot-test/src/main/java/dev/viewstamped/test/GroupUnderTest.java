package dev.viewstamped.test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.internal.boot.context.GroupReadyPublisher;
import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.partitioning.Partitioning;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardDescription;
import dev.viewstamped.internal.shard.routing.Topology;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/**
 * Gives access to the running members of a test's groups, and waits for their background
 * work. Every wait has a timeout.
 */
final class GroupUnderTest {

	private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

	/** The poll interval for balancing, which is long because each poll sends queries. */
	private static final long BALANCE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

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
	 * Return the primaries of group 0 and of all other groups that have running members,
	 * waiting until there are any.
	 */
	List<ReplicaGroup> primaries() {
		return IntStream.concat(IntStream.of(0), members().stream().mapToInt(GroupUnderTest::numberOf))
			.distinct()
			.mapToObj(this::primary)
			.toList();
	}

	/**
	 * Return the primary of a group, waiting until there is one.
	 */
	ReplicaGroup primary(int number) {
		long startNanos = System.nanoTime();
		while (true) {
			for (ReplicaGroup member : members()) {
				if (numberOf(member) == number && member.monitor().status().isPrimary()) {
					return member;
				}
			}
			pause(startNanos, (number > 0) ? "a primary of group " + number : "a primary");
		}
	}

	private static int numberOf(ReplicaGroup member) {
		return member.settings().links().number();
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

	/**
	 * Wait until every running group has registered with group 0 or has retired, and
	 * every available member sees each slot as owned by the group that it is assigned to.
	 */
	void awaitBalanced() {
		long startNanos = System.nanoTime();
		for (String obstacle = obstacleToBalance(); obstacle != null; obstacle = obstacleToBalance()) {
			pause(startNanos, obstacle);
			LockSupport.parkNanos(BALANCE_POLL_NANOS);
		}
	}

	private @Nullable String obstacleToBalance() {
		GroupDirectory latest = describe(primary(0)).directory();
		for (ReplicaGroup member : members()) {
			int number = numberOf(member);
			if (latest == null || latest.entry(number) == null) {
				if (number > 0 && !describe(primary(number)).retired()) {
					return "group " + number + " to register";
				}
			}
			else if (member.monitor().status().available() && !isBalanced(Partitioning.of(member).topology(), latest)) {
				Partitioning.of(member).topology().refresh();
				return "the slots to reach their groups";
			}
		}
		return null;
	}

	private static ShardDescription describe(ReplicaGroup member) {
		return await(Partitioning.of(member).topology().describe(null));
	}

	private static boolean isBalanced(Topology topology, GroupDirectory latest) {
		return latest.equals(topology.directory()) && IntStream.range(0, Partition.SLOTS)
			.allMatch((slot) -> topology.ownerOf(slot) == latest.homeOf(slot));
	}

	void retryDeliveries() {
		members().forEach((member) -> events(member).retryDeliveries());
	}

	/**
	 * Wait until the available members of each group have applied the same commands, and
	 * their listeners have nothing to do, including for commands that the listeners
	 * themselves send.
	 */
	void awaitListeners() {
		whenSettled(() -> true);
	}

	/**
	 * Call the supplier once the {@linkplain #awaitListeners() event listeners are idle},
	 * and return its result. Repeat this if a command was applied during the call.
	 */
	<T> T whenSettled(Supplier<T> observation) {
		long startNanos = System.nanoTime();
		while (true) {
			List<ReplicaGroup> members = members().stream()
				.filter((member) -> member.monitor().status().available())
				.toList();
			Map<Integer, Set<Long>> applied = appliedNumbers(members);
			List<String> busy = members.stream().flatMap((member) -> events(member).flush().stream()).toList();
			if (busy.isEmpty() && !applied.isEmpty()
					&& applied.values().stream().allMatch((numbers) -> numbers.size() == 1)) {
				T observed = observation.get();
				if (applied.equals(appliedNumbers(members))) {
					return observed;
				}
			}
			pause(startNanos, busy.isEmpty() ? "all members to apply the same commands" : "the listeners " + busy);
		}
	}

	private static Map<Integer, Set<Long>> appliedNumbers(List<ReplicaGroup> members) {
		return members.stream()
			.collect(Collectors.groupingBy(GroupUnderTest::numberOf,
					Collectors.mapping((member) -> member.service().changes().appliedNumber(), Collectors.toSet())));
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
	 * Wait for a future without a timeout. The future must time out by itself.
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
