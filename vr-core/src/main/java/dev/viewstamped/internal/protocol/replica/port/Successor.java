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
 */
public record Successor(GroupLocation location, Checkpoint checkpoint, RecoveryOutcome.Recovered outcome) {
}
