package dev.viewstamped.simulator.scenario.view;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D29: a backup that cannot exchange messages with the primary causes no view change.
 * <p>
 * Our rule: it reports that, and is not available until the primary responds to it again.
 */
class PrimaryLinkTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final String UNAVAILABLE = "the backup is unavailable";

	@Test
	void backupIsUnavailableWhileEitherDirectionIsCut() {
		for (UnaryOperator<Story> cut : List.<UnaryOperator<Story>>of((story) -> story.drop(A, C),
				(story) -> story.drop(C, A), (story) -> story.separate(A, C))) {
			cut.apply(Story.bootstrapped(3).writes(1))
				.later(2.2)
				.now(UNAVAILABLE, cannotReach(C, A).and(isAvailable(C).negate()))
				.now("the others are available", isAvailable(A).and(isAvailable(B)))
				.pass()
				.later(0.3)
				.now("the backup is available again", isAvailable(C))
				.converges();
		}
	}

	@Test
	@Tag("mutation")
	void trustingThePrimarysOwnMessagesIsCaught() {
		NaiveRule
			.replace("if (ping.normal()) {",
					"if (ping.header().from() == 0) { protocols.primaryLink.restart(); } if (ping.normal()) {")
			.isCaughtBy(getClass(), "backupIsUnavailableWhileEitherDirectionIsCut", UNAVAILABLE);
	}

	@Test
	void backupThatCannotEnterTheViewSaysWhy() {
		Story.bootstrapped(5)
			.separate(B, C)
			.crash(A)
			.eventuallyPrimary(B)
			.later(2.2)
			.now("the backup names the new primary", cannotReach(C, B))
			.pass()
			.eventually("the backup is available", isAvailable(C));
	}

	@Test
	void failoverIsNotTakenForABrokenLink() {
		Story story = Story.bootstrapped(3).writes(1).later(3).isolate(A);
		for (int step = 0; step < 200; step++) {
			story.later(0.02)
				.inspect(C, (report) -> assertThat(report.available()).as("available while normal")
					.isEqualTo(isNormal(report)));
		}
		story.eventuallyNormalIn(1, B, C);
	}

	@Test
	@Tag("mutation")
	void givingUpBeforeTheViewChangeIsCaught() {
		NaiveRule.replace("this.respondedNanos > SILENT_TIMEOUTS *", "this.respondedNanos > 0.5 *")
			.isCaughtBy(getClass(), "failoverIsNotTakenForABrokenLink", "available while normal");
	}

	private static boolean isNormal(ReplicaReport report) {
		return report.status() == Status.NORMAL;
	}

	private static Predicate<Cluster> cannotReach(int member, int primary) {
		return (cluster) -> new Condition.PrimaryUnreachable(primary)
			.equals(cluster.replica(member).report().condition());
	}

	private static Predicate<Cluster> isAvailable(int member) {
		return (cluster) -> cluster.replica(member).report().available();
	}

}
