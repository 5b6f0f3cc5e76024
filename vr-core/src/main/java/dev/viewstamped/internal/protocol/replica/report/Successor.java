package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.state.Checkpoint;

/**
 * The group that a forced recovery has built. The survivor's next incarnation starts it,
 * as its only member.
 *
 * @param location the ID and the membership of the group
 * @param checkpoint the state with which the group starts
 * @param outcome what was kept of the old group
 * @param followedNanos the old group's current time, or 0 if it is unknown. The new group
 * compares the survivor's wall clock with it to detect a jump, because it has no other
 * clock to compare with
 */
public record Successor(GroupLocation location, Checkpoint checkpoint, ForcedRecoveryOutcome.Recovered outcome,
		long followedNanos) {
}
