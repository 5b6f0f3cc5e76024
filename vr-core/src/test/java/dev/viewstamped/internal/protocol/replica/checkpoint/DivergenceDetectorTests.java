package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.Objects;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.replica.CheckpointedReplica;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the {@link DivergenceDetector} of member 0.
 */
class DivergenceDetectorTests {

	private static final int MINE = 1;

	private static final int THEIRS = 2;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void replicaThatDiffersFromAQuorumStops(boolean ownFirst) {
		Group group = new Group(3);
		group.own(ownFirst, 10, MINE);
		group.other(1, 10, THEIRS);
		assertThat(group.state.status()).isEqualTo(Status.NORMAL);
		group.other(2, 10, THEIRS);
		group.own(!ownFirst, 10, MINE);
		Condition condition = Objects.requireNonNull(group.state.stopCondition());
		assertThat(condition.code()).isEqualTo(Code.DIVERGED);
		assertThat(ConditionMessages.of(condition)).contains("after op 10")
			.contains(digest(MINE).toString())
			.contains(digest(THEIRS).toString())
			.contains("members [1, 2]")
			.contains("POST /actuator/vr/repair");
		assertThat(group.divergence.count()).isEqualTo(2);
	}

	@Test
	void replicaThatAgreesWithQuorumKeepsRunning() {
		Group group = new Group(3);
		group.own(true, 10, MINE);
		group.other(1, 10, THEIRS);
		group.other(2, 10, MINE);
		assertThat(group.state.status()).isEqualTo(Status.NORMAL);
		assertThat(group.divergence.count()).isEqualTo(1);
	}

	@Test
	void threeDifferentDigestsAreCountedWithoutStoppingReplica() {
		Group group = new Group(3);
		group.other(1, 10, THEIRS);
		group.other(2, 10, THEIRS + 1);
		group.own(true, 10, MINE);
		assertThat(group.state.status()).isEqualTo(Status.NORMAL);
		assertThat(group.divergence.count()).isEqualTo(2);
	}

	@Test
	void twoOfFiveAreNotAQuorum() {
		Group group = new Group(5);
		group.own(true, 10, MINE);
		group.other(1, 10, THEIRS);
		group.other(4, 10, THEIRS);
		group.other(3, 10, MINE);
		assertThat(group.state.status()).isEqualTo(Status.NORMAL);
		group.other(2, 10, THEIRS);
		assertThat(group.state.status()).isEqualTo(Status.STOPPED);
		assertThat(group.divergence.count()).isEqualTo(3);
	}

	@Test
	void groupOfTwoCountsDivergenceWithoutStopping() {
		Group group = new Group(2);
		group.own(true, 10, MINE);
		group.other(1, 10, THEIRS);
		assertThat(group.state.status()).isEqualTo(Status.NORMAL);
		assertThat(group.divergence.count()).isEqualTo(1);
	}

	@Test
	void duplicateMessageIsCountedOnce() {
		Group group = new Group(5);
		group.own(true, 10, MINE);
		group.other(1, 10, THEIRS);
		group.other(1, 10, THEIRS);
		assertThat(group.divergence.count()).isEqualTo(1);
	}

	@Test
	void digestsAtDifferentViewstampsAreNotCompared() {
		Group group = new Group(3);
		group.own(true, 10, MINE);
		group.other(1, 11, THEIRS);
		group.other(2, 10, MINE);
		group.divergence.onCheckpoint(2, new CheckpointId(new Viewstamp(0, 1, 10), digest(THEIRS)));
		assertThat(group.divergence.count()).isZero();
	}

	@Test
	void onlyRecentDigestsAreRetained() {
		Group group = new Group(3);
		for (long op = 1; op <= 1000; op++) {
			group.other(1, op, THEIRS);
			group.other(2, op, THEIRS);
		}
		group.own(true, 1, MINE);
		assertThat(group.divergence.count()).isZero();
		group.own(true, 990, MINE);
		assertThat(group.state.status()).isEqualTo(Status.STOPPED);
	}

	@Test
	void transferredStateIsAlsoCompared() {
		Group group = new Group(3);
		group.other(1, 10, THEIRS);
		group.other(2, 10, THEIRS);
		group.own(true, 10, THEIRS);
		assertThat(group.divergence.count()).isZero();
	}

	private static Digest digest(int number) {
		return new Digest(number, 0, 0, 0);
	}

	private static final class Group {

		private final ReplicaState state;

		private final DivergenceDetector divergence;

		private Group(int members) {
			this.state = new CheckpointedReplica(0, members, Checkpointing.never()).state;
			this.divergence = new DivergenceDetector(this.state);
		}

		private void own(boolean now, long op, int digest) {
			if (now) {
				this.divergence.onCheckpoint(new CheckpointId(new Viewstamp(0, 0, op), digest(digest)));
			}
		}

		private void other(int from, long op, int digest) {
			this.divergence.onCheckpoint(from, new CheckpointId(new Viewstamp(0, 0, op), digest(digest)));
		}

	}

}
