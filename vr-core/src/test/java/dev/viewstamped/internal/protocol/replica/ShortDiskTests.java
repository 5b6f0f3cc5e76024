package dev.viewstamped.internal.protocol.replica;

import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;

import dev.viewstamped.internal.protocol.replica.core.Durability;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a replica with a full temporary disk, or a volume that is too small.
 */
class ShortDiskTests {

	private final CheckpointedReplica replica = new CheckpointedReplica(1, 3, CheckpointedReplica.options(10, 0, 100));

	@Test
	void latestCheckpointIsReleasedWhenWritesWaitForItsPages() {
		this.replica.runTo(10);
		assertThat(this.replica.latest().opNumber()).isEqualTo(10);
		this.replica.temporaryDiskFull = true;
		this.replica.applyTo(15);
		assertThat(this.replica.applier.appliedNumber()).isLessThan(15);
		this.replica.checkpoints.tick();
		this.replica.applyTo(15);
		assertThat(this.replica.applier.appliedNumber()).isEqualTo(15);
	}

	@Test
	void restartNeverRaisesALoweredQuotaAboveTheState() {
		ScriptedStorage storage = new ScriptedStorage(
				new StoredState(DurableReplica.persistentState(3, 0, 0, 0), null, List.of()));
		storage.volumeQuotaBytes = 500;
		Durability durability = new ReplicaState(this.replica.state.options(), this.replica, this.replica,
				new Random(1), storage)
			.durability();
		durability.resumed(DurableReplica.persistentState(3, 0, 0, 0));
		assertThat(durability.limitQuota(5000)).as("while it catches up").isEqualTo(500);
		durability.onCaughtUp(() -> 1000);
		assertThat(durability.limitQuota(5000)).isEqualTo(1000);
	}

}
