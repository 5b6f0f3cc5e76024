package dev.viewstamped.internal.node;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the stop reasons that fail liveness.
 */
class ReplicaReportsTests {

	@Test
	void restartIsNeededOnlyWhereItHelps() {
		Condition otherGroup = new Condition.OtherGroup(new UUID(1, 1), 1, new UUID(2, 2));
		assertThat(needsRestart(new Condition.DiskFailed("The disk is full", null), true)).isTrue();
		assertThat(needsRestart(ReplicaReports.failure(new OutOfMemoryError()), false)).isTrue();
		assertThat(needsRestart(otherGroup, false)).isTrue();
		assertThat(needsRestart(otherGroup, true)).as("would resume from the same disk").isFalse();
		assertThat(List.<Condition>of(new Condition.Superseded(0), new Condition.LogMismatch(1, 2),
				new Condition.Outdated(Versions.FIRST, Versions.FIRST), new Condition.OtherKind(true),
				new Condition.GroupReplaced("The number is taken")))
			.noneMatch((condition) -> needsRestart(condition, true) || needsRestart(condition, false));
	}

	private static boolean needsRestart(Condition condition, boolean durable) {
		return ReplicaReports.needsRestart(new ReplicaReport(Header.NO_GROUP, 0, Role.NONE, Status.STOPPED, 0, -1, 0, 0,
				0, new Configuration(0, List.of(new Member(0, "a:1"))), new QuorumReport(1, 1), condition, List.of(),
				ReplicaStatistics.NONE, false), durable);
	}

}
