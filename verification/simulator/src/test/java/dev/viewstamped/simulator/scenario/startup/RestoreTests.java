package dev.viewstamped.simulator.scenario.startup;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.simulator.fault.SimulatedBackup.Copy;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests that a new group starts from a backup which all its founders have verified, or
 * not at all. The checkers compare every state and every read with the backup's commands.
 */
class RestoreTests {

	private static final long HOUR_TIMEOUTS = 12_000;

	@Test
	void groupOfAnySizeServesFromTheBackupInBothModes() {
		for (int size : new int[] { 1, 2, 3, 5 }) {
			for (Story story : List.of(Story.group(size).restoring().start(),
					Story.group(size).restoring().durable().start())) {
				serves(story, size).inspect(0, (report) -> {
					assertThat(report.configuration().epoch()).isZero();
					assertThat(report.membership().versions()).isEqualTo(Versions.FIRST);
				});
			}
		}
	}

	@Test
	void othersServeTheBackupIfTheCoordinatorCrashesAtOnce() {
		Story.group(3)
			.restoring()
			.start()
			.drop(A, -1, NewCheckpoint.class, NewPages.class)
			.eventually("the group is formed", areNormal(3))
			.crash(A)
			.eventuallyNormalIn(1, B, C)
			.read(Consistency.LINEARIZABLE)
			.succeeds()
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void foundingCheckpointOnlyAtTheCoordinatorIsCaught() {
		NaiveRule.replace("this.founding = this.restore.build(message.founding());", "")
			.isCaughtBy(getClass(), "othersServeTheBackupIfTheCoordinatorCrashesAtOnce", "S26-RESTORED");
	}

	@Test
	void founderThatRestartsAfterItsConsentRecoversFromTheOthers() {
		Story story = Story.group(3)
			.restoring()
			.durable()
			.start()
			.hold(B, A, Consent.class)
			.eventuallyHeld(B, A, Consent.class)
			.crash(B);
		story.pass().release(Consent.class).eventually("the others form the group", areNormal(2)).restart(B);
		serves(story, 3).inspect(B, (report) -> assertThat(report.membership().restoredFrom()).isNull());
	}

	@Test
	void powerLossAtAnyTimeLeavesTheBackupOrNothingOnDisk() {
		for (int step = 0; step < 12; step++) {
			serves(Story.group(1)
				.restoring()
				.durable()
				.start()
				.eventually("the group is formed", areNormal(1))
				.later(step * 0.002)
				.crash(A)
				.restart(A), 1);
		}
	}

	@Test
	void memberWithADirectoryOrAGroupDoesNotReadItsFile() {
		AtomicInteger reads = new AtomicInteger();
		for (Story story : List.of(Story.group(3).restoring().start(), Story.group(3).restoring().durable().start())) {
			Set<UUID> groups = serves(story, 3).groups();
			story.happens((cluster) -> reads.set(cluster.backup().reads()))
				.crash(C)
				.restart(C)
				.recovers(C)
				.now("no file was read", (cluster) -> cluster.backup().reads() == reads.get())
				.converges();
			assertThat(story.groups()).isEqualTo(groups);
		}
	}

	@Test
	void damagedFileFormsNoGroupUntilItIsReplaced() {
		for (int member : new int[] { A, C }) {
			Story story = Story.group(3).restoring().start().happens(gives(member, Copy.DAMAGED));
			assertBlocked(story, "Member " + member + " cannot use its backup: The backup is damaged", A, B, C);
			serves(story.happens(gives(member, Copy.INTACT)), 3);
		}
	}

	@Test
	void differentFileFormsNoGroupUntilItIsReplaced() {
		for (int member : new int[] { A, C }) {
			Story story = Story.group(3).restoring().start().happens(gives(member, Copy.DIFFERENT));
			assertBlocked(story, "The backups differ: member 0 has op", A, B, C);
			serves(story.happens(gives(member, Copy.INTACT)), 3);
		}
	}

	@Test
	void founderWithoutTheSettingFormsNoGroupUntilItIsRestartedWithIt() {
		for (int member : new int[] { A, C }) {
			Story story = Story.group(3)
				.restoring()
				.start()
				.crash(member)
				.happens(gives(member, Copy.NONE))
				.restart(member);
			assertBlocked(story, "Member " + member + " has no vr.restore.from", A, B, C);
			serves(story.crash(member).happens(gives(member, Copy.INTACT)).restart(member), 3);
		}
	}

	@Test
	void founderThatMayNotBootstrapPreventsTheRestore() {
		Story story = Story.group(3)
			.restoring()
			.start()
			.crash(C)
			.happens((cluster) -> cluster.replica(C).forbidBootstrap())
			.restart(C);
		assertBlocked(story, "a new group is refused by member 2", A, B, C);
		story.now("no file was read", (cluster) -> cluster.backup().reads() == 0);
	}

	@Test
	void clockOfAMinorityDoesNotMoveTheStart() {
		long expected = foundingOf(Story.group(3).restoring().start()).opNumber();
		for (long jump : new long[] { HOUR_TIMEOUTS, -HOUR_TIMEOUTS }) {
			assertThat(foundingOf(Story.group(3).restoring().start().clockJumps(A, jump)).opNumber())
				.isCloseTo(expected, within(1_000_000L));
		}
		assertThat(
				foundingOf(Story.group(3).restoring().start().clockJumps(B, HOUR_TIMEOUTS).clockJumps(C, HOUR_TIMEOUTS))
					.opNumber())
			.isCloseTo(expected + 3_600_000_000L, within(1_000_000L));
	}

	@Test
	void timeIsSetBackOnlyIfEveryFounderAsksForIt() {
		Founding kept = foundingOf(behindTheBackup());
		Story story = behindTheBackup().happens(gives(A, Copy.WITH_TIME_RESET)).happens(gives(B, Copy.WITH_TIME_RESET));
		assertBlocked(story, "Members [2] lack vr.restore.reset-time=true", A, B, C);
		Founding reset = foundingOf(story.happens(gives(C, Copy.WITH_TIME_RESET)));
		assertThat(reset.timestampNanos()).as("the time").isLessThan(kept.timestampNanos() - 1_000_000_000_000L);
		assertThat(reset.opNumber()).isEqualTo(kept.opNumber());
	}

	@Test
	@Tag("mutation")
	void settingTheTimeBackForOneFounderIsCaught() {
		NaiveRule.replace("&& other.resetsTime() == resetsTime()", "")
			.isCaughtBy(getClass(), "timeIsSetBackOnlyIfEveryFounderAsksForIt", "no group has formed");
	}

	private static Story behindTheBackup() {
		long jump = -2 * 365 * 24 * HOUR_TIMEOUTS;
		return Story.group(3).restoring().start().clockJumps(A, jump).clockJumps(B, jump).clockJumps(C, jump);
	}

	@Test
	void restoringTheSameBackupAgainRepeatsNoOpNumber() {
		AtomicLong used = new AtomicLong();
		Story story = serves(Story.group(3).restoring().start(), 3).inspect(A, (report) -> used.set(report.opNumber()));
		assertThat(foundingOf(story.crash(A, B, C).restart(A, B, C)).opNumber()).isGreaterThan(used.get());
	}

	@Test
	void skippedOpNumbersDoNotCountAsLag() {
		serves(Story.group(3).restoring().start(), 3).crash(A)
			.eventuallyPrimary(B)
			.inspect(B, (report) -> assertThat(report.peers().get(0).lag()).isBetween(1L, 10L));
	}

	private static Founding foundingOf(Story story) {
		List<Founding> found = new ArrayList<>();
		story.eventually("the group is formed", areNormal(3))
			.inspect(B, (report) -> found.add(Objects.requireNonNull(report.membership().restoredFrom()).founding()));
		return found.get(0);
	}

	private static Story serves(Story story, int size) {
		return story.eventually("the group is formed", areNormal(size))
			.read(Consistency.LINEARIZABLE)
			.succeeds()
			.writes(1)
			.converges();
	}

	private static void assertBlocked(Story story, String message, int... members) {
		story.later(8).now("no group has formed", areNormal(0));
		for (int member : members) {
			story.inspect(member, (report) -> {
				Condition condition = Objects.requireNonNull(report.condition());
				assertThat(condition.code()).isEqualTo(Code.STATE_LOST);
				assertThat(ConditionMessages.of(condition)).contains(message);
			});
		}
	}

	private static Consumer<Cluster> gives(int member, Copy copy) {
		return (cluster) -> cluster.backup().give(member, copy);
	}

	private static Predicate<Cluster> areNormal(int members) {
		return (cluster) -> cluster.count(SimulatedReplica::isNormal) == members;
	}

}
