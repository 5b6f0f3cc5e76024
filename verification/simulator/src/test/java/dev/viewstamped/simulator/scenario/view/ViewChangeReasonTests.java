package dev.viewstamped.simulator.scenario.view;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what each replica reports about a view change.
 */
class ViewChangeReasonTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	@Test
	void silentPrimaryPausesWritesForLongerThanOneThatIsGone() {
		List<ViewChangeReport> changes = new ArrayList<>();
		Story.bootstrapped(3)
			.writes(1)
			.crash(A)
			.eventuallyNormalIn(1, B, C)
			.inspect(C, (report) -> changes.add(only(report)));
		Story.bootstrapped(3)
			.writes(1)
			.crash(A)
			.later(0.2)
			.reportGone(A, B)
			.reportGone(A, C)
			.eventuallyNormalIn(1, B, C)
			.inspect(C, (report) -> changes.add(only(report)));
		assertThat(changes).extracting(ViewChangeReport::reason)
			.containsExactly(Reason.PRIMARY_SILENT, Reason.PRIMARY_GONE);
		assertThat(changes).allMatch((change) -> change.previousPrimary() == A && change.primary() == B
				&& change.skippedPrimaries().isEmpty());
		assertThat(changes.get(1).pauseNanos()).isPositive().isLessThan(changes.get(0).pauseNanos());
	}

	@Test
	void primaryThatRestartsWithoutState() {
		Story.bootstrapped(3)
			.writes(1)
			.crash(A)
			.restart(A)
			.eventuallyNormalIn(1, B, C)
			.inspect(B, (report) -> assertThat(only(report).reason()).isEqualTo(Reason.PRIMARY_RESTARTED));
	}

	@Test
	void backupsRecognizeALeadershipTransfer() {
		Story.bootstrapped(3)
			.writes(1)
			.later(1)
			.transferLeadership(A)
			.eventuallyNormalIn(1, A, B, C)
			.inspect(A, reason(Reason.PRIMARY_STOPPING))
			.inspect(B, reason(Reason.LEADERSHIP_TRANSFER));
	}

	@Test
	void onlyThePrimaryKnowsWhyItSteppedDown() {
		Story.bootstrapped(3)
			.writes(1)
			.deafen(A)
			.eventuallyNormalIn(1, B, C)
			.heal()
			.eventuallyNormalIn(1, A)
			.inspect(A, reason(Reason.QUORUM_LOST))
			.inspect(B, reason(Reason.STEP_DOWN));
	}

	@Test
	void oneRecordCoversAViewThatDidNotStart() {
		Story.bootstrapped(5).writes(1).crash(A, B).eventuallyNormalIn(2, C, D, E).inspect(D, (report) -> {
			assertThat(only(report).previousPrimary()).isEqualTo(A);
			assertThat(only(report).skippedPrimaries()).containsExactly(B);
		});
	}

	@Test
	void primaryThatWasPausedOnlyKnowsThatItFollowed() {
		Story.bootstrapped(3)
			.writes(1)
			.pause(A)
			.eventuallyNormalIn(1, B, C)
			.resume(A)
			.eventuallyNormalIn(1, A)
			.inspect(A, (report) -> {
				assertThat(only(report).reason()).isEqualTo(Reason.FOLLOWED);
				assertThat(only(report).pauseNanos()).isEqualTo(-1);
			});
	}

	private static Consumer<ReplicaReport> reason(Reason reason) {
		return (report) -> assertThat(only(report).reason()).isEqualTo(reason);
	}

	private static ViewChangeReport only(ReplicaReport report) {
		assertThat(report.statistics().latestViewChanges()).hasSize(1);
		return report.statistics().latestViewChanges().get(0);
	}

}
