package dev.viewstamped.simulator.scenario.checkpoint;

import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import dev.viewstamped.simulator.story.WitnessStories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D42: what a witness that keeps only the log may forget. It has no checkpoint that
 * covers a dropped entry, and may be one of the members that committed it.
 * <p>
 * Our rule: it drops or skips an entry only if a replication quorum of full members holds
 * it, also when it recovers. At its bound it drops others too, and says so. No view then
 * starts without them.
 */
class WitnessLogTests {

	/** The witness of a group of three. */
	private static final int W = C;

	private static final long SMALL_LOG_BYTES = 2000;

	private static final String HELD = "Math.min(this.state.commitNumber(), this.state.durability().durableOpNumber())";

	@Test
	void witnessKeepsWhatALaggingMemberLacks() {
		twoAndOne().start()
			.isolate(B)
			.writes(3)
			.later(0.4)
			.inspect(W, (report) -> assertThat(entries(report)).isEqualTo(3))
			.crash(A)
			.heal()
			.eventuallyPrimary(B)
			.restart(A)
			.converges()
			.eventually("the witness has dropped everything", (cluster) -> entries(cluster.replica(W).report()) == 0);
	}

	@Test
	@Tag("mutation")
	void droppingWhatIsCommittedIsCaught() {
		NaiveRule.replace("long stable = this.state.witnesses().stableOpNumber();", "long stable = applied;")
			.isCaughtBy(getClass(), "witnessKeepsWhatALaggingMemberLacks", "S28-STABLE-BASE");
	}

	/**
	 * B knows that the entries are committed, but has not synced them. It loses power as
	 * A loses its disk.
	 */
	@Test
	void witnessKeepsWhatIsNotYetOnTheDiskOfAMember() {
		twoAndOne().durable(true)
			.start()
			.happens(Disks.hang(B))
			.writes(3)
			.later(0.4)
			.crash(A, B)
			.happens(Disks.lose(A))
			.restart(A, B)
			.converges();
	}

	@Test
	@Tag("mutation")
	void reportingEntriesThatAreNotSyncedIsCaught() {
		NaiveRule.replace(HELD, "this.state.commitNumber()")
			.isCaughtBy(getClass(), "witnessKeepsWhatIsNotYetOnTheDiskOfAMember", "S28-STABLE-BASE");
	}

	/**
	 * Only A and B have an entry of view 0. C, D and the witness E commit another one
	 * with that op-number in view 2, and then C and D are lost.
	 */
	@Test
	void witnessKeepsWhatAMemberHasOnlyFromAnEarlierView() {
		Story story = WitnessStories.groupOf(5).with(E, MemberKind.LOG_WITNESS).start();
		for (int member : new int[] { C, D, E }) {
			story.drop(A, member, Prepare.class, NewState.class);
		}
		story.writeAt(A)
			.later(0.4)
			.separate(A, C, D, E)
			.separate(B, C, D, E)
			.eventuallyNormalIn(2, C, D, E)
			.writeAt(C)
			.succeeds()
			.later(0.4)
			.crash(C, D)
			.converges();
	}

	@Test
	@Tag("mutation")
	void reportingEntriesThatMayNotBeCommittedIsCaught() {
		NaiveRule.replace(HELD, "this.state.durability().durableOpNumber()")
			.isCaughtBy(getClass(), "witnessKeepsWhatAMemberHasOnlyFromAnEarlierView", "S28-STABLE-BASE");
	}

	/**
	 * The standby D reports entries that B lacks, and restarts without them. It replaces
	 * * B before a ping has shown that to anyone.
	 */
	@Test
	void witnessKeepsWhatOnlyAnEarlierIncarnationOfAMemberHad() {
		twoAndOne().start()
			.join(D)
			.isolate(B)
			.writes(2)
			.later(0.4)
			.drop(D, W)
			.drop(-1, D, Prepare.class, NewState.class)
			.drop(D, A, Ping.class)
			.crash(D)
			.restart(D)
			.later(1)
			.reconfigure(A, W, D)
			.eventuallyChecked(1)
			.later(0.4)
			.crash(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingAnEarlierIncarnationIsCaught() {
		NaiveRule.replace("return superseded ? 0 :", "return false ? 0 :")
			.isCaughtBy(getClass(), "witnessKeepsWhatOnlyAnEarlierIncarnationOfAMemberHad", "S28-OBTAINABLE");
	}

	@Test
	void groupGoesOnWhenTheLogOverflowsAndEveryMemberSaysSo() {
		Story story = overflowedWithoutB();
		for (int member : new int[] { A, W }) {
			story.eventuallyCondition(member, Code.UNDER_REPLICATED).inspect(member, (report) -> {
				assertThat(report.available()).isTrue();
				assertThat(report.condition()).isInstanceOfSatisfying(Condition.UnderReplicated.class, (condition) -> {
					assertThat(condition.baseOpNumber()).isGreaterThan(condition.stableOpNumber());
					assertThat(condition.lagging()).containsExactly(B);
				});
			});
		}
		story.inspect(W, (report) -> assertThat(report.statistics().logBytes()).isLessThanOrEqualTo(SMALL_LOG_BYTES))
			.kill(W)
			.restart(W)
			.eventuallyCondition(W, Code.UNDER_REPLICATED)
			.converges()
			.inspect(A, (report) -> assertThat(report.condition()).isNull());
	}

	@Test
	void deadMemberCanBeReplacedAfterAnOverflow() {
		overflowedWithoutB().join(D)
			.reconfigure(A, W, D)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.eventually("no member is under-replicated",
					(cluster) -> Stream.of(A, W, D)
						.allMatch((member) -> cluster.replica(member).report().condition() == null))
			.crash(A)
			.writes(1);
	}

	@Test
	void noViewStartsWithoutTheEntriesThatOnlyALostMemberHas() {
		overflowedWithoutB().crash(A)
			.restart(B)
			.later(4)
			.eventuallyCondition(B, Code.MISSING_ENTRIES)
			.now("no view has started", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 0)
			.inspect(B,
					(report) -> assertThat(report.condition()).isEqualTo(new Condition.MissingEntries(
							report.commitNumber() + 1, report.membership().witness().baseOpNumber(), List.of(A))))
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void startingTheViewWithWhatCanBeFetchedIsCaught() {
		NaiveRule.replace("nextSource(); } continueOrInstall(current);", "nextSource(); } install(current);")
			.isCaughtBy(getClass(), "noViewStartsWithoutTheEntriesThatOnlyALostMemberHas", "S2-VIEW-HAS-COMMITTED");
	}

	/**
	 * The witness returns when B has just gone. It skips what A and B have committed, but
	 * must fetch the entry that it helps to commit.
	 */
	@Test
	void witnessSkipsOnlyWhatWasCommittedWithoutIt() {
		twoAndOne().maxLogBytes(SMALL_LOG_BYTES)
			.start()
			.drop(-1, W)
			.writes(8)
			.isolate(B)
			.write()
			.later(0.1)
			.pending()
			.pass()
			.succeeds()
			.inspect(W, (report) -> assertThat(entries(report)).isEqualTo(1))
			.crash(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void skippingToTheEndOfTheLogIsCaught() {
		NaiveRule
			.replace("long opNumber = this.applier.appliedNumber(); return new NewBase(",
					"long opNumber = this.state.log().opNumber(); return new NewBase(")
			.isCaughtBy(getClass(), "witnessSkipsOnlyWhatWasCommittedWithoutIt", "S1-SAME-COMMITTED");
	}

	/**
	 * A and the witness commit while B lags, and the witness restarts. If it skipped
	 * those entries and counted as recovered, A would be the only one to have them.
	 */
	@Test
	void witnessRecoversOnlyWhenTheFullMembersHaveWhatItHad() {
		twoAndOne().shortLogs()
			.start()
			.drop(A, B, Prepare.class, NewState.class, NewCheckpoint.class)
			.writes(8)
			.crash(W)
			.restart(W)
			.later(2)
			.inspect(W, (report) -> assertThat(report.status()).isEqualTo(Status.RECOVERING))
			.pass()
			.recovers(W)
			.crash(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void recoveringLikeAFullMemberIsCaught() {
		NaiveRule.replace("this.state.kind().keepsState() || isHeldByFullMembers(best)", "true")
			.isCaughtBy(getClass(), "witnessRecoversOnlyWhenTheFullMembersHaveWhatItHad", "S28-OBTAINABLE");
	}

	@Test
	void witnessRecoversWhileTheLogKeepsGrowing() {
		twoAndOne().durable(true).start().slow(1).busy().crash(W).happens(Disks.lose(W)).restart(W).recovers(W);
	}

	/**
	 * A and B are replaced by D and E. D and the witness start the epoch, while E lacks
	 * entries that the witness has dropped. Then D fails.
	 */
	@Test
	void replacedMembersStayUntilTheFullMembersHaveStartedTheEpoch() {
		twoAndOne().start()
			.join(D, E)
			.drop(-1, E, Prepare.class, NewState.class)
			.writes(2)
			.later(0.4)
			.reconfigure(W, D, E)
			.eventuallyChecked(1)
			.writes(1)
			.later(1)
			.inspect(A, (report) -> assertThat(report.status()).isEqualTo(Status.TRANSITIONING))
			.crash(D)
			.pass()
			.eventuallyPrimary(E)
			.restart(D)
			.eventuallyRetired(A, B)
			.converges();
	}

	@Test
	@Tag("mutation")
	void retiringOnTheWordOfTheWitnessIsCaught() {
		NaiveRule.replace("this.state.kind().keepsState() || this.state.isMember(memberId)", "true")
			.isCaughtBy(getClass(), "replacedMembersStayUntilTheFullMembersHaveStartedTheEpoch", "S28-OBTAINABLE");
	}

	/**
	 * The group grows to five, and A, B and the witness complete the change. Only two
	 * full members have what the witness has dropped, so the group does not yet survive
	 * the two failures that its size promises.
	 */
	@Test
	void largerGroupIsUnderReplicatedUntilANewMemberHasWhatTheWitnessDropped() {
		twoAndOne().start()
			.join(D, E)
			.drop(-1, D, Prepare.class, NewState.class)
			.drop(-1, E, Prepare.class, NewState.class)
			.writes(2)
			.later(0.4)
			.reconfigure(A, B, W, D, E)
			.eventuallyChecked(1)
			.later(1.5)
			.now("A warns", (cluster) -> cluster.replica(A).report().condition() instanceof Condition.UnderReplicated)
			.converges()
			.inspect(A, (report) -> assertThat(report.condition()).isNull());
	}

	/**
	 * The base on the disk of the witness was stable in the group of three.
	 */
	@Test
	void largerGroupRemainsUnderReplicatedWhenTheWitnessRestarts() {
		twoAndOne().durable(true)
			.shortLogs()
			.start()
			.join(D, E)
			.drop(-1, D, Prepare.class, NewState.class, NewCheckpoint.class)
			.drop(-1, E, Prepare.class, NewState.class, NewCheckpoint.class)
			.writes(25)
			.later(0.5)
			.reconfigure(A, B, W, D, E)
			.eventuallyChecked(1)
			.later(0.5)
			.kill(W)
			.restart(W)
			.later(1.5)
			.now("W warns", (cluster) -> cluster.replica(W).report().condition() instanceof Condition.UnderReplicated)
			.converges();
	}

	@Test
	void memberRefusesTheDiskOfAnotherKindAndIsConvertedWithAnEmptyOne() {
		Story story = twoAndOne().durable(true).shortLogs().start();
		for (MemberKind kind : List.of(MemberKind.FULL, MemberKind.LOG_WITNESS)) {
			story.writes(25)
				.later(0.5)
				.kill(W)
				.happens(WitnessStories.willRestartAs(W, kind))
				.restart(W)
				.inspect(W,
						(report) -> assertThat(report.condition())
							.isEqualTo(new Condition.OtherKind(!kind.keepsState())))
				.kill(W)
				.happens(Disks.lose(W))
				.restart(W)
				.converges();
		}
	}

	@Test
	@Tag("mutation")
	void takingABaseForAnEmptyStateIsCaught() {
		NaiveRule.replace("if (hasState != this.state.kind().keepsState()) {", "if (false) {")
			.isCaughtBy(getClass(), "memberRefusesTheDiskOfAnotherKindAndIsConvertedWithAnEmptyOne", "S1-NO-GAP");
	}

	/**
	 * The simulated backup lets such a witness read only its header.
	 */
	@Test
	void groupWithAWitnessIsRestoredFromABackup() {
		for (boolean durable : new boolean[] { false, true }) {
			twoAndOne().durable(durable)
				.restoring()
				.start()
				.isolate(B)
				.writes(2)
				.crash(A)
				.heal()
				.eventuallyPrimary(B)
				.read(Consistency.LINEARIZABLE)
				.succeeds()
				.converges();
		}
	}

	private static WitnessStories twoAndOne() {
		return WitnessStories.groupOf(3).with(W, MemberKind.LOG_WITNESS);
	}

	private static Story overflowedWithoutB() {
		return twoAndOne().durable(true).maxLogBytes(SMALL_LOG_BYTES).start().kill(B).writes(20);
	}

	private static long entries(ReplicaReport report) {
		return report.opNumber() - report.statistics().firstOpNumber() + 1;
	}

}
