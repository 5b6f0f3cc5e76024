package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.replica.CheckpointedReplica;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.CheckpointedReplica.options;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Checkpoints}, with a checkpoint due every 10 entries.
 */
class CheckpointsTests {

	private final CheckpointedReplica replica = replica(1);

	@Test
	void checkpointIsAvailableWhenBackgroundTaskCompletes() {
		this.replica.applyTo(10);
		assertThat(this.replica.checkpoints.latestId()).isNull();
		assertThat(this.replica.sent).isEmpty();
		this.replica.work();
		Checkpoint checkpoint = this.replica.latest();
		assertThat(checkpoint.viewstamp()).isEqualTo(new Viewstamp(0, 0, 10));
		CheckpointId id = new CheckpointId(checkpoint.viewstamp(), checkpoint.digest());
		assertThat(this.replica.sent).hasSize(2)
			.allMatch((message) -> message instanceof CheckpointTaken taken && taken.checkpoint().equals(id));
		assertThat(this.replica.checkpoints.find(id)).isSameAs(checkpoint);
		assertThat(this.replica.checkpoints.find(new CheckpointId(id.viewstamp(), new Digest(0, 0, 0, 0)))).isNull();
	}

	@Test
	void checkpointCapturesStateAtDueEntry() {
		CheckpointedReplica other = replica(0);
		this.replica.applyTo(15);
		this.replica.work();
		other.runTo(10);
		assertThat(this.replica.latest().digest()).isEqualTo(other.latest().digest());
	}

	@Test
	void differentStatesHaveDifferentDigests() {
		CheckpointedReplica other = replica(0);
		this.replica.runTo(10);
		other.applyTo(5);
		other.apply(Viewstamp.ZERO, 0, Entries.bytes("k1"));
		other.runTo(10);
		assertThat(this.replica.latest().digest()).isNotEqualTo(other.latest().digest());
	}

	@Test
	void onlyOneCheckpointRunsAtATime() {
		this.replica.applyTo(35);
		assertThat(this.replica.work).hasSize(1);
		this.replica.work();
		assertThat(this.replica.latest().opNumber()).isEqualTo(10);
		this.replica.runTo(40);
		assertThat(this.replica.latest().opNumber()).isEqualTo(40);
	}

	@Test
	void logIsFullUntilTheCheckpointIsDone() {
		CheckpointedReplica full = new CheckpointedReplica(1, 3, optionsWithLog(1));
		full.applyTo(9);
		assertThat(full.checkpoints.isLogFull()).isFalse();
		full.applyTo(10);
		assertThat(full.checkpoints.isLogFull()).isTrue();
		full.work();
		assertThat(full.checkpoints.isLogFull()).isFalse();
	}

	@Test
	void logIsFullWhileApplyBacklogIsLarge() {
		CheckpointedReplica full = new CheckpointedReplica(1, 3, optionsWithLog(1));
		full.appendTo(5);
		assertThat(full.checkpoints.isLogFull()).isTrue();
		full.applyTo(5);
		assertThat(full.checkpoints.isLogFull()).isFalse();
	}

	@Test
	void logOfABackupIsFullOnlyWhileItHasEntriesToApply() {
		CheckpointedReplica full = new CheckpointedReplica(1, 3, optionsWithLog(1));
		full.appendTo(5);
		assertThat(full.checkpoints.isBackupLogFull()).isFalse();
		full.state.commit(5);
		assertThat(full.checkpoints.isBackupLogFull()).isTrue();
		full.applyTo(5);
		assertThat(full.checkpoints.isBackupLogFull()).isFalse();
	}

	@Test
	void logAboveHalfItsLimitIsTruncatedAtLatestCheckpoint() {
		// The 11 MB of payloads occupy 19 heap regions of 1 MB
		assertThat(firstOpNumberAfterLargeCommands(40 << 20)).isEqualTo(11);
		assertThat(firstOpNumberAfterLargeCommands(32 << 20)).isEqualTo(21);
	}

	private static long firstOpNumberAfterLargeCommands(long maxLogBytes) {
		CheckpointedReplica large = new CheckpointedReplica(1, 3, new CheckpointOptions(10, Long.MAX_VALUE, 0, 0, 0,
				maxLogBytes, 1 << 16, Long.MAX_VALUE, Long.MAX_VALUE));
		large.runTo(1);
		for (int op = 2; op <= 20; op++) {
			large.state.log()
				.append(Entries.command(op, CheckpointedReplica.CLIENT, 1, op, op - 2, "x".repeat(600_000)));
			large.runTo(op);
		}
		return large.state.log().firstOpNumber();
	}

	private static CheckpointOptions optionsWithLog(long maxLogBytes) {
		return new CheckpointOptions(10, Long.MAX_VALUE, 1, 0, Long.MAX_VALUE, maxLogBytes, 1 << 16, Long.MAX_VALUE,
				Long.MAX_VALUE);
	}

	@Test
	void onlyLatestCheckpointIsRetained() {
		this.replica.runTo(10);
		Checkpoint first = this.replica.latest();
		this.replica.runTo(19);
		assertThat(this.replica.checkpoints.find(id(first))).isSameAs(first);
		this.replica.runTo(20);
		assertThat(this.replica.checkpoints.find(id(first))).isNull();
	}

	@Test
	void logIsRetainedSincePreviousCheckpoint() {
		this.replica.runTo(19);
		assertThat(this.replica.state.log().firstOpNumber()).isEqualTo(1);
		this.replica.runTo(20);
		assertThat(this.replica.state.log().firstOpNumber()).isEqualTo(11);
		this.replica.runTo(47);
		assertThat(this.replica.state.log().firstOpNumber()).isEqualTo(31);
	}

	@Test
	void extraEntriesAreRetainedForLaggingReplicas() {
		CheckpointedReplica generous = new CheckpointedReplica(1, 3, options(10, 0, 13));
		generous.runTo(47);
		assertThat(generous.state.log().firstOpNumber()).isEqualTo(18);
	}

	@Test
	void reportDescribesLatestCheckpoint() {
		assertThat(this.replica.checkpoints.report()).isEqualTo(CheckpointReport.NONE);
		this.replica.runTo(20);
		this.replica.nanos += 50;
		assertThat(this.replica.checkpoints.report())
			.isEqualTo(new CheckpointReport(20, this.replica.latest().digest(), 50, 2, 1, 0));
	}

	@Test
	void replicaMatchesOthersAfterInstallingCheckpoint() {
		CheckpointedReplica other = replica(0);
		other.runTo(27);
		this.replica.checkpoints.install(other.latest());
		assertThat(this.replica.applier.appliedNumber()).isEqualTo(20);
		assertThat(this.replica.state.commitNumber()).isEqualTo(20);
		assertThat(this.replica.state.log().base().viewstamp()).isEqualTo(new Viewstamp(0, 0, 20));
		assertThat(this.replica.state.log().history()).isEqualTo(other.state.log().history().upTo(20));
		assertThat(this.replica.latest()).isSameAs(other.latest());
		assertThat(this.replica.counter("k3")).isEqualTo(3);
		this.replica.runTo(60);
		other.runTo(60);
		assertThat(section(this.replica)).usingRecursiveComparison().isEqualTo(section(other));
		assertThat(this.replica.latest().digest()).isEqualTo(other.latest().digest());
		assertThat(this.replica.state.log().firstOpNumber()).isEqualTo(51);
	}

	@Test
	void installRetainsEntriesThatFollowCheckpoint() {
		CheckpointedReplica other = replica(0);
		other.runTo(10);
		this.replica.applyTo(5);
		this.replica.appendTo(14);
		this.replica.checkpoints.install(other.latest());
		assertThat(this.replica.state.log().opNumber()).isEqualTo(14);
		assertThat(this.replica.state.log().firstOpNumber()).isEqualTo(11);
		assertThat(this.replica.applier.inFlight().isKnown(1, 14)).isTrue();
		this.replica.runTo(20);
		other.runTo(20);
		assertThat(this.replica.latest().digest()).isEqualTo(other.latest().digest());
	}

	@Test
	void installDiscardsConflictingEntries() {
		CheckpointedReplica other = replica(0);
		other.applyTo(5);
		other.appendTo(10, 1);
		other.runTo(10);
		this.replica.applyTo(5);
		this.replica.appendTo(14);
		this.replica.checkpoints.install(other.latest());
		assertThat(this.replica.state.log().opNumber()).isEqualTo(10);
		assertThat(this.replica.state.log().lastViewstamp()).isEqualTo(new Viewstamp(0, 1, 10));
		assertThat(this.replica.state.log().history()).isEqualTo(other.state.log().history());
	}

	@Test
	void checkpointThatLacksACommittedEntryStopsTheReplica() {
		CheckpointedReplica other = replica(0);
		other.applyTo(5);
		other.appendTo(10, 1);
		other.runTo(10);
		this.replica.applyTo(7);
		this.replica.checkpoints.install(other.latest());
		assertThat(this.replica.state.stopCondition()).isEqualTo(new Condition.LogMismatch(0, 6));
		assertThat(this.replica.applier.appliedNumber()).isEqualTo(7);
	}

	@Test
	void alreadyAppliedCheckpointIsNotInstalled() {
		CheckpointedReplica other = replica(0);
		other.runTo(10);
		this.replica.applyTo(10);
		this.replica.checkpoints.install(other.latest());
		assertThat(this.replica.checkpoints.latestId()).isNull();
		assertThat(this.replica.state.log().firstOpNumber()).isEqualTo(1);
	}

	@Test
	void checkpointInProgressIsDiscardedWhenAnotherIsInstalled() {
		CheckpointedReplica other = replica(0);
		other.runTo(20);
		this.replica.applyTo(12);
		this.replica.checkpoints.install(other.latest());
		this.replica.work();
		assertThat(this.replica.latest()).isSameAs(other.latest());
		assertThat(this.replica.sent).isEmpty();
		this.replica.runTo(30);
		assertThat(this.replica.latest().opNumber()).isEqualTo(30);
	}

	@Test
	void checkpointInProgressIsDiscardedWhenReplicaStops() {
		this.replica.applyTo(10);
		this.replica.state.stop(new Condition.Superseded(0));
		this.replica.work();
		assertThat(this.replica.checkpoints.latestId()).isNull();
		assertThat(this.replica.sent).isEmpty();
	}

	@Test
	void failedCheckpointStopsReplica() {
		this.replica.broken = true;
		this.replica.applyTo(10);
		this.replica.work();
		Condition condition = Objects.requireNonNull(this.replica.state.stopCondition());
		assertThat(condition.code()).isEqualTo(Code.HANDLER_ERROR);
		assertThat(ConditionMessages.of(condition)).contains("could not take the checkpoint of op 10")
			.contains("broken");
	}

	@Test
	void checkpointThatCannotBeReadStopsTheReplica() {
		CheckpointedReplica other = replica(0);
		Snapshot snapshot = other.snapshot().with(ProtocolSection.NAME, new byte[] { 9 });
		this.replica.checkpoints.install(Checkpoint.take(new Viewstamp(0, 0, 10), snapshot));
		Condition condition = Objects.requireNonNull(this.replica.state.stopCondition());
		assertThat(condition.code()).isEqualTo(Code.HANDLER_ERROR);
		assertThat(ConditionMessages.of(condition)).contains("op 10").contains("protocol version 9");
		assertThat(this.replica.applier.appliedNumber()).isZero();
	}

	@Test
	void logOfLargeStateIsTruncatedWithoutCheckpoints() {
		CheckpointedReplica large = withLargeState(1, Long.MAX_VALUE);
		large.runTo(10);
		CheckpointId first = id(large.latest());
		large.runTo(100);
		assertThat(large.checkpoints.latestId()).isEqualTo(first);
		assertThat(large.checkpoints.find(first)).as("the outdated checkpoint").isNull();
		assertThat(large.state.log().firstOpNumber()).isEqualTo(91);
	}

	@Test
	void memberThatLacksTheStateGetsACheckpointThatTheLogContinues() {
		CheckpointedReplica large = withLargeState(1, Long.MAX_VALUE);
		large.runTo(104);
		assertThat(large.checkpoints.demand()).isNull();
		large.applyTo(150);
		large.work();
		large.runTo(200);
		assertThat(large.checkpoints.demand()).extracting(Checkpoint::opNumber).isEqualTo(104L);
		assertThat(large.state.log().firstOpNumber()).isEqualTo(105);
		assertThat(large.work).isEmpty();
	}

	@Test
	void idleMembersMakeUpForAnOmittedCheckpoint() {
		CheckpointedReplica large = withLargeState(1, Long.MAX_VALUE);
		large.runTo(25);
		idle(large, 900);
		assertThat(announced(large)).containsExactly(10L);
		idle(large, 200);
		assertThat(announced(large)).containsExactly(25L);
		idle(large, 100_000);
		assertThat(announced(large)).isEmpty();
	}

	@Test
	void idleMemberAnnouncesItsDigestInEachPeriodAndComputesItOnce() {
		CheckpointedReplica large = withLargeState(1, 5000);
		large.runTo(3);
		idle(large, 16_000);
		assertThat(announced(large)).containsExactly(3L, 3L, 3L);
		assertThat(large.checkpoints.report().taken()).isOne();
	}

	/**
	 * The timestamp of each entry is its op-number.
	 */
	@Test
	void busyMembersTakeTheSameCheckpointInEachPeriod() {
		CheckpointedReplica large = withLargeState(1, 33);
		CheckpointedReplica late = withLargeState(2, 33);
		large.runTo(55);
		large.checkpoints.demand();
		large.work();
		late.checkpoints.install(large.latest());
		large.runTo(100);
		late.runTo(100);
		assertThat(announced(large)).endsWith(33L, 55L, 66L, 99L);
		assertThat(announced(late)).containsExactly(66L, 99L);
		assertThat(late.checkpoints.latestId()).isEqualTo(large.checkpoints.latestId());
	}

	@Test
	void digestIsComparedAlthoughAnotherCheckpointIsInProgress() {
		CheckpointedReplica large = withLargeState(1, 33);
		large.runTo(60);
		large.checkpoints.demand();
		large.applyTo(70);
		large.work();
		assertThat(announced(large)).endsWith(60L, 66L);
	}

	private static CheckpointedReplica withLargeState(int memberId, long comparisonNanos) {
		return new CheckpointedReplica(memberId, 3,
				new CheckpointOptions(10, Long.MAX_VALUE, 0, 0, 0, Long.MAX_VALUE, 1 << 16, 0, comparisonNanos));
	}

	private static void idle(CheckpointedReplica replica, long nanos) {
		for (long end = replica.nanos + nanos; replica.nanos < end; replica.nanos += 10) {
			replica.state.readClock();
			replica.checkpoints.tick();
			replica.work();
		}
	}

	/**
	 * Return the op-numbers of the checkpoints that were announced since the last call.
	 */
	private static List<Long> announced(CheckpointedReplica replica) {
		List<Long> opNumbers = new ArrayList<>();
		for (int i = 0; i < replica.sent.size(); i += 2) {
			opNumbers.add(((CheckpointTaken) replica.sent.get(i)).checkpoint().opNumber());
		}
		replica.sent.clear();
		return opNumbers;
	}

	private static CheckpointedReplica replica(int memberId) {
		return new CheckpointedReplica(memberId, 3, options(10, 0, 0));
	}

	private static ProtocolSection section(CheckpointedReplica replica) {
		return ProtocolSection
			.decode(Objects.requireNonNull(replica.latest().snapshot().section(ProtocolSection.NAME)));
	}

	private static CheckpointId id(Checkpoint checkpoint) {
		return new CheckpointId(checkpoint.viewstamp(), checkpoint.digest());
	}

}
