package dev.viewstamped.simulator.check;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.simulator.workload.Ballast;
import dev.viewstamped.simulator.workload.RecordingStateMachine;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link CheckpointChecker} and for the check of transferred states.
 */
class CheckpointCheckerTests {

	private final CheckpointChecker checker = new CheckpointChecker();

	@Test
	void differentDigestAtSameViewstampIsDetected() {
		this.checker.sent(new CheckpointTaken(FabricatedReplica.header(0, 0, 1), id(5, 1)));
		this.checker.sent(new NewCheckpoint(FabricatedReplica.header(1, 0, 1), id(5, 1), 0, true));
		this.checker.sent(new NewCheckpoint(FabricatedReplica.header(1, 0, 1), id(6, 2), 0, true));
		assertThatExceptionOfType(InvariantViolation.class)
			.isThrownBy(() -> this.checker.sent(new CheckpointTaken(FabricatedReplica.header(2, 0, 1), id(5, 2))))
			.satisfies((ex) -> assertThat(ex.invariant()).isEqualTo("S9-SAME-CHECKPOINT"));
	}

	@Test
	void transferredStateMustMatchCanonicalLog() {
		RecordingStateMachine one = new RecordingStateMachine(new Ballast(100, 5, 50));
		CanonicalLog canon = new CanonicalLog(new Ballast(100, 5, 50));
		for (long op = 1; op <= 20; op++) {
			one.call(new Viewstamp(0, 0, op), op, "append k" + op % 3 + " c" + op);
			canon.append(one.applied().get((int) op - 1));
		}
		RecordingStateMachine other = new RecordingStateMachine(new Ballast(100, 5, 50));
		other.restore(0, one.snapshot());
		assertThat(canon.isState(other.appliedHistory().restored())).isTrue();
		assertThat(other.digest()).isEqualTo(one.digest());
		assertThat(other.query("get k1")).isEqualTo(one.query("get k1"));
		other.call(new Viewstamp(0, 0, 19), 19, "put k1 wrong");
		RecordingStateMachine wrong = new RecordingStateMachine(new Ballast(100, 5, 50));
		wrong.restore(0, other.snapshot());
		assertThat(canon.isState(wrong.appliedHistory().restored())).isFalse();
	}

	private static CheckpointId id(long op, long digest) {
		return new CheckpointId(new Viewstamp(0, 0, op), new Digest(digest, 0, 0, 0));
	}

}
