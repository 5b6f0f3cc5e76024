package dev.viewstamped.internal.runtime;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.StatusPublisher;
import dev.viewstamped.internal.storage.StorageReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LoopWatchdog}, which checks twice a second here.
 */
class LoopWatchdogTests {

	private static final int FIVE_MINUTES = 600;

	private final StatusPublisher status = new StatusPublisher(primaryOf(3, null), Runnable::run);

	private final LoopWatchdog watchdog = new LoopWatchdog(this.status.report(), 1_000_000_000, this.status::publish);

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void stuckPrimaryIsUnavailableAndSaysWhereItWaits(int size) {
		this.watchdog.publish(primaryOf(size, null));
		check(1, LoopWatchdog.CHECKS_UNTIL_STUCK);
		assertThat(this.status.status().isPrimary()).isTrue();
		check(1, 1);
		assertThat(this.status.status().isPrimary()).isFalse();
		assertThat(this.status.status().available()).isFalse();
		assertThat(Objects.requireNonNull(this.status.status().condition()).message())
			.contains("stuck at java.net.Socket.run(Unknown Source) within com.example.Orders.run");
		this.watchdog.publish(primaryOf(size, null));
		assertThat(this.status.status().isPrimary()).isTrue();
	}

	@Test
	void pausesOfTheProcessDoNotCount() {
		// After each pause, the watchdog runs before the loop
		IntStream.rangeClosed(1, FIVE_MINUTES).forEach((progress) -> check(progress, 2));
		assertThat(this.status.status().isPrimary()).isTrue();
	}

	@Test
	void loopThatDoesNotRunIsNotStuck() {
		assertThat(check(0, 2 * FIVE_MINUTES)).isZero();
		assertThat(this.status.status().condition()).isNull();
	}

	@Test
	void restartIsNeededAfterFiveMinutesAndOnlyWhileTheLoopIsStuck() {
		assertThat(check(1, FIVE_MINUTES)).isZero();
		assertThat(check(1, 10)).isEqualTo(10);
		assertThat(check(2, FIVE_MINUTES)).isZero();
	}

	@Test
	void onlyMemberNeedsARestartOnlyInDurableMode() {
		this.watchdog.publish(primaryOf(1, null));
		assertThat(check(1, 2 * FIVE_MINUTES)).isZero();
		this.watchdog.publish(primaryOf(1, new StorageReport("data", false, 0, 0, 0, 0, 0, 0, 0, 0)));
		assertThat(check(1, 2 * FIVE_MINUTES)).isPositive();
	}

	/** Return how many of the checks ask for a restart. */
	private long check(long progress, int times) {
		StackTraceElement[] stack = Stream
			.of("java.net.Socket", "org.example.Driver", "com.example.Orders", "java.lang.invoke.LambdaForm",
					EventLoop.class.getName())
			.map((type) -> new StackTraceElement(type, "run", null, -1))
			.toArray(StackTraceElement[]::new);
		return IntStream.range(0, times).filter((check) -> this.watchdog.check(progress, () -> stack)).count();
	}

	private static NodeReport primaryOf(int size, @Nullable StorageReport storage) {
		Configuration members = new Configuration(0,
				IntStream.range(0, size).mapToObj((id) -> new Member(id, "host" + id + ":8080")).toList());
		ReplicaReport replica = new ReplicaReport(new UUID(1, 1), 0, Role.PRIMARY, Status.NORMAL, 0, 0, 0, 0, 0,
				members, new QuorumReport(members.majority(), size), null, List.of(), ReplicaStatistics.NONE, true);
		return new NodeReport("test", replica, 0, null, List.of(), new TransportCounters(0, 0, 0, 0), storage);
	}

}
