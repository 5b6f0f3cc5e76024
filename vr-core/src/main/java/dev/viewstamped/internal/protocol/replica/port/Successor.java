package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.state.Checkpoint;

/**
 * The group that a forced recovery has built. The survivor's next incarnation starts it,
 * as its only member.
 *
 * @param location the ID and the membership of the group
 * @param checkpoint the founding checkpoint
 * @param outcome what was kept of the predecessor
 * @param followedNanos the old group's time, or 0 if it is unknown. It guards against a
 * time jump, because the survivor's clock is now the only one and may be wrong
 */
public record Successor(GroupLocation location, Checkpoint checkpoint, RecoveryOutcome.Recovered outcome,
		long followedNanos) {
}
