package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.transport.ConnectionReport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class VrHealthIndicatorTests {

	private static Health health(NodeReport report) {
		return new VrHealthIndicator(() -> report, List.of(), () -> null, new Warnings(() -> report, null)).health();
	}

	@Test
	void healthWhenNormalWithQuorumIsUp() {
		Health health = health(Reports.primary());
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails())
			.containsExactlyInAnyOrderEntriesOf(Map.of("memberId", 0, "role", "primary", "status", "normal", "view", 6L,
					"epoch", 0L, "members", 3, "reachableMembers", 2, "toleratedFailures", 0));
	}

	@Test
	void healthWithAllOfThreeToleratesOneFailure() {
		Health health = health(
				Reports.replica(Role.PRIMARY, dev.viewstamped.internal.protocol.replica.report.Status.NORMAL, 3, null));
		assertThat(health.getDetails()).containsEntry("reachableMembers", 3).containsEntry("toleratedFailures", 1);
	}

	@Test
	void healthWhenNormalWithoutQuorumIsOutOfServiceWithReason() {
		Health health = health(Reports.replica(Role.PRIMARY,
				dev.viewstamped.internal.protocol.replica.report.Status.NORMAL, 1, new Condition.NoQuorum(1, 3)));
		assertThat(health.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
		assertThat(health.getDetails()).containsEntry("condition", "no-quorum")
			.containsEntry("message",
					"Waiting for 1 more of 3 members. Do not restart this instance, because its memory may have the only copy of the data. See docs/reference/troubleshooting.md");
	}

	@ParameterizedTest
	@EnumSource(value = dev.viewstamped.internal.protocol.replica.report.Status.class,
			names = { "VIEW_CHANGE", "RECOVERING", "TRANSITIONING", "RETIRED" })
	void healthWhenNotNormalIsOutOfService(dev.viewstamped.internal.protocol.replica.report.Status status) {
		assertThat(health(Reports.replica(Role.NONE, status, 3, null)).getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
	}

	@Test
	void healthOfJoiningReplicaIsOutOfServiceWithoutMemberId() {
		Health health = health(Reports.joining());
		assertThat(health.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
		assertThat(health.getDetails()).containsEntry("status", "recovering")
			.doesNotContainKeys("memberId", "view", "epoch");
	}

	/**
	 * The backup can reach the primary, but the primary still uses the backup's former
	 * address.
	 */
	@Test
	void healthOfBackupThatThePrimaryDoesNotReachIsOutOfService() {
		NodeReport durable = Reports.durable();
		assertThat(health(durable).getStatus()).isEqualTo(Status.UP);
		List<ConnectionReport> connections = List.of(new ConnectionReport(0, "localhost:8080", true, null),
				new ConnectionReport(1, "localhost:8081", false, "has not connected to this member yet"));
		assertThat(health(new NodeReport(durable.group(), durable.replica(), 1, null, connections, durable.counters(),
				durable.storage()))
			.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
	}

	@Test
	void healthOfNewGroupIsOutOfServiceUntilBootstrapIsRecorded() {
		BootstrapGuard guard = mock();
		VrHealthIndicator indicator = new VrHealthIndicator(Reports::primary, List.of(guard), () -> null,
				new Warnings(Reports::primary, null));
		assertThat(indicator.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
		assertThat(indicator.health().getDetails()).containsKey("reason");
		given(guard.admitsTraffic(any())).willReturn(true);
		assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
	}

	@Test
	void healthNamesAStepOfTheClocksAndATimeThatIsFarAhead() {
		long day = Duration.ofDays(1).toNanos();
		assertThat(clockWarning(365 * day, 0)).asString().startsWith("The clocks have stepped forward by 365 days");
		assertThat(clockWarning(0, day)).asString().contains("24 hours ahead", "vr.restore.reset-time=true");
		assertThat(clockWarning(0, Duration.ofSeconds(60).toNanos())).isNull();
	}

	private static @Nullable Object clockWarning(long stepNanos, long aheadNanos) {
		Health health = health(
				Reports.replica(Role.PRIMARY, dev.viewstamped.internal.protocol.replica.report.Status.NORMAL, 3, null,
						new ClockReport(0, 0, stepNanos, aheadNanos, 1, List.of())));
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		return health.getDetails().get("clockWarning");
	}

	@Test
	void healthWhenStoppedIsDown() {
		assertThat(health(
				Reports.replica(Role.NONE, dev.viewstamped.internal.protocol.replica.report.Status.STOPPED, 3, null))
			.getStatus()).isEqualTo(Status.DOWN);
	}

	@Test
	void healthOfClientIsUpWhileAPrimaryIsKnown() {
		assertThat(health(Reports.client(1)).getStatus()).isEqualTo(Status.UP);
		assertThat(health(Reports.client(-1)).getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
	}

}
