package dev.viewstamped.internal.protocol.replica.port;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's status report that covers reconfiguration, standbys and rolling
 * upgrades.
 *
 * @param formedGroup whether this process took part in forming the group, so that the
 * group began without state
 * @param change how far the latest change of the group is, as the replica knows it
 * @param oldConfiguration the members of the epoch before; {@code null} in epoch 0
 * @param standbys the replicas that follow without a vote
 * @param versions what the group has agreed that all its members do alike
 * @param upgrade which newer versions it could go on to, and what that waits for
 */
public record MembershipReport(boolean formedGroup, GroupChange change, @Nullable Configuration oldConfiguration,
		List<Standby> standbys, Versions versions, UpgradeReport upgrade) {

}
