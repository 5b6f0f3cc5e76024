package dev.viewstamped.internal.feature.maintenance;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Tests when member 0, which runs release 2.0, is held by unreadable entries.
 */
class ReleaseHoldTests {

	private final ReplicaReport report = mock(ReplicaReport.class, RETURNS_DEEP_STUBS);

	private final ReleaseHold hold = new ReleaseHold(() -> this.report);

	@ParameterizedTest
	@CsvSource(textBlock = """
			1,  1.0,     PASSED,     PRIMARY, true
			1,  2.0,     PASSED,     PRIMARY, true
			1,  a1b2c3d, PASSED,     PRIMARY, true
			1,  2.0,     PENDING,    PRIMARY, true
			1,  3.0,     PASSED,     PRIMARY, false
			1,  1.0,     UNREADABLE, PRIMARY, false
			2,  1.0,     PASSED,     BACKUP,  false
			-1, 1.0,     PASSED,     NONE,    true
			0,  1.0,     PASSED,     BACKUP,  true
			0,  2.0,     UNREADABLE, BACKUP,  false
			0,  2.0,     PASSED,     WITNESS, false
			""")
	void holdDependsOnThePrimaryOrItsSuccessor(int primary, String release, StateCheck check, Role role, boolean held) {
		observe(primary, release, check, role);
		assertThat(this.hold.applies()).isEqualTo(held);
	}

	@Test
	void primaryFollowsUpEachFindingOfItsOwnReleaseOnce() {
		observe(0, "3.0", StateCheck.UNREADABLE, Role.BACKUP);
		assertThat(this.hold.isContradicted()).isFalse();
		observe(0, "2.0", StateCheck.UNREADABLE, Role.BACKUP);
		assertThat(this.hold.isContradicted()).isTrue();
		assertThat(this.hold.isContradicted()).isFalse();
	}

	private void observe(int primary, String release, StateCheck check, Role role) {
		given(this.report.primary()).willReturn(primary);
		given(this.report.membership().upgrade().build()).willReturn(new Build(Versions.FIRST, "2.0"));
		given(this.report.peers())
			.willReturn(List.of(new PeerReport(1, 0, 0, 0, false, new Build(Versions.FIRST, release), Status.NORMAL,
					role, Obstacle.NONE, MemberHealth.of(Status.NORMAL, Obstacle.NONE, false), check)));
	}

}
