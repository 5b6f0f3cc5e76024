package dev.viewstamped.internal.protocol.replica.checkpoint;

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
import dev.viewstamped.internal.protocol.replica.port.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.port.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.port.Condition;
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
		assertThat(this.replica.checkpoints.latest()).isNull();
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

	/**
	 * Each checkpoint takes the whole interval, so the throttle would otherwise skip more
	 * and more of them.
	 */
	@Test
	void noCheckpointIsSkippedWhileLogIsLarge() {
		CheckpointedReplica throttled = new CheckpointedReplica(1, 3, options(10, 1, 0));
		CheckpointedReplica full = new CheckpointedReplica(1, 3, optionsWithLog(1));
		for (int op = 10; op <= 640; op += 10) {
			for (CheckpointedReplica slow : List.of(throttled, full)) {
				slow.applyTo(op);
				slow.nanos += 1000;
				slow.work();
			}
		}
		assertThat(throttled.checkpoints.report().taken()).isLessThan(20);
		assertThat(full.checkpoints.report().taken()).isEqualTo(64);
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
	void logAboveHalfItsLimitIsTruncatedAtLatestCheckpoint() {
		// The 11 MB of payloads occupy 19 heap regions of 1 MB
		assertThat(firstOpNumberAfterLargeCommands(40 << 20)).isEqualTo(11);
		assertThat(firstOpNumberAfterLargeCommands(32 << 20)).isEqualTo(21);
	}

	private static long firstOpNumberAfterLargeCommands(long maxLogBytes) {
		CheckpointedReplica large = new CheckpointedReplica(1, 3,
				new CheckpointOptions(10, Long.MAX_VALUE, 0, 0, 0, maxLogBytes, 1 << 16));
		large.runTo(1);
		for (int op = 2; op <= 20; op++) {
			large.state.log()
				.append(Entries.command(op, CheckpointedReplica.CLIENT, 1, op, op - 2, "x".repeat(600_000)));
			large.runTo(op);
		}
		return large.state.log().firstOpNumber();
	}

	private static CheckpointOptions optionsWithLog(long maxLogBytes) {
		return new CheckpointOptions(10, Long.MAX_VALUE, 1, 0, Long.MAX_VALUE, maxLogBytes, 1 << 16);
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
	void alreadyAppliedCheckpointIsNotInstalled() {
		CheckpointedReplica other = replica(0);
		other.runTo(10);
		this.replica.applyTo(10);
		this.replica.checkpoints.install(other.latest());
		assertThat(this.replica.checkpoints.latest()).isNull();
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
		assertThat(this.replica.checkpoints.latest()).isNull();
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

	/**
	 * Ops 10 to 40 each fall into their own time slot, and each checkpoint takes a whole
	 * slot.
	 */
	@Test
	void slowReplicaTakesSubsetOfScheduledCheckpoints() {
		CheckpointedReplica slow = new CheckpointedReplica(1, 3, options(10, 10, 0));
		for (int op = 1; op <= 400; op++) {
			slow.applyTo(op);
			slow.nanos += 1;
			if (slow.nanos % 5 == 0) {
				slow.work();
			}
		}
		assertThat(slow.checkpoints.report().taken()).isBetween(3L, 20L);
		assertThat(slow.latest().opNumber() % 10).isZero();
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
