package dev.viewstamped.simulator.scenario.view;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Releases;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The primary's process is throttled, or collects garbage most of the time. It still
 * sends enough heartbeats, so in the paper it keeps its role, and every call is slow.
 * <p>
 * Our rule: it transfers leadership to a member that is not slow, and the whole group
 * then waits minutes before the next transfer.
 */
class SlowPrimaryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	@Test
	void throttledPrimaryHandsOverAndSaysWhy() {
		Story.withWindow(16)
			.throttle(10, A)
			.later(5)
			.inspect(A, (report) -> assertThat(report.role()).as("role").isEqualTo(Role.BACKUP))
			.inspect(A, SlowPrimaryTests::assertSlow)
			.writeAt(C)
			.later(0.02)
			.hasSucceeded()
			.later(20)
			.inspect(A, (report) -> assertThat(report.condition()).isNull())
			.converges();
	}

	@Test
	@Tag("mutation")
	void keepingTheRoleIsCaught() {
		NaiveRule.replace("slowSweeps || this.state.stalls().isStillSlow(now)", "slowSweeps")
			.isCaughtBy(getClass(), "throttledPrimaryHandsOverAndSaysWhy", "role");
	}

	@Test
	void primaryWithLongCollectionsHandsOver() {
		Story story = Story.withWindow(16);
		for (int collection = 0; collection < 10; collection++) {
			story.pause(A).later(0.4).resume(A).later(0.5);
		}
		story.inspect(A, (report) -> assertThat(report.role()).isEqualTo(Role.BACKUP));
	}

	@Test
	void primaryWithRarerButLongerCollectionsHandsOver() {
		Story story = Story.withWindow(16);
		for (int collection = 0; collection < 6; collection++) {
			story.pause(A).later(0.85).resume(A).later(2);
		}
		story.inspect(A, (report) -> assertThat(report.role()).isEqualTo(Role.BACKUP));
	}

	@Test
	void occasionalPausesChangeNothing() {
		Story story = Story.withWindow(16);
		for (int collection = 0; collection < 10; collection++) {
			story.pause(A).later(0.7).resume(A).later(3);
		}
		story.inspect(A, (report) -> assertThat(report.view()).isZero());
	}

	@Test
	void primaryStaysIfAllAreSlow() {
		Story.withWindow(16)
			.throttle(30, A, B, C)
			.later(20)
			.inspect(A, (report) -> assertThat(report.view()).as("view").isZero())
			.inspect(A, SlowPrimaryTests::assertSlow);
	}

	@Test
	@Tag("mutation")
	void handingOverToASlowMemberIsCaught() {
		NaiveRule.replace("&& !this.failureDetector.isStalling(target)", "")
			.isCaughtBy(getClass(), "primaryStaysIfAllAreSlow", "view");
	}

	@Test
	void primaryStaysAfterAllWereSlow() {
		Story.withWindow(16).throttle(10, A, B, C).later(30).inspect(A, (report) -> assertThat(report.view()).isZero());
	}

	@Test
	void slowBackupIsPassedOver() {
		Story.withWindow(16)
			.throttle(10, A, B)
			.later(6)
			.inspect(C, (report) -> assertThat(report.role()).isEqualTo(Role.PRIMARY));
	}

	@Test
	void primaryStaysIfTheOthersAreNotEligible() {
		Story.withWindow(16)
			.happens((cluster) -> List.of(B, C)
				.forEach((id) -> cluster.replica(id).replica().announce(Lifecycle.STARTING)))
			.throttle(20, A)
			.later(10)
			.inspect(A, (report) -> assertThat(report.view()).isZero());
	}

	@Test
	void primaryStaysIfTheOthersRunAnOlderRelease() {
		Story.withWindow(16)
			.happens((cluster) -> cluster.releases().set(B, Releases.NEWEST))
			.crash(B)
			.restart(B)
			.eventuallyPrimary(B)
			.throttle(20, B)
			.later(10)
			.inspect(B, (report) -> assertThat(report.view()).as("view").isOne())
			.inspect(B, SlowPrimaryTests::assertSlow);
	}

	@Test
	@Tag("mutation")
	void handingOverToAnOlderReleaseIsCaught() {
		NaiveRule.replace("&& this.releases.compare(target, this.state.self()) >= 0", "")
			.isCaughtBy(getClass(), "primaryStaysIfTheOthersRunAnOlderRelease", "view");
	}

	/**
	 * The handlers cause the collections, so every primary is slow.
	 */
	@Test
	void leadershipDoesNotCircleIfItIsWhatMakesAMemberSlow() {
		Story story = Story.withWindow(16);
		int transfers = 0;
		int[] primary = { A };
		for (int second = 0; second < 200; second++) {
			int before = primary[0];
			story.pause(before)
				.later(0.5)
				.resume(before)
				.later(0.1)
				.inspect(C, (report) -> primary[0] = Math.max(0, report.primary()));
			transfers += (primary[0] != before) ? 1 : 0;
		}
		assertThat(transfers).as("transfers").isOne();
	}

	@Test
	@Tag("mutation")
	void transferringWithoutBackoffIsCaught() {
		NaiveRule.replace("!slow || backsOff", "!slow")
			.isCaughtBy(getClass(), "leadershipDoesNotCircleIfItIsWhatMakesAMemberSlow", "transfers");
	}

	private static void assertSlow(ReplicaReport report) {
		assertThat(report.condition()).isNotNull().extracting((it) -> it.code().label()).isEqualTo("slow-process");
	}

}
