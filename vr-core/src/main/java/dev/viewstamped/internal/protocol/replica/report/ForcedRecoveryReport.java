package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.GroupAncestry;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's status report that covers forced recoveries.
 *
 * @param ancestry the earlier groups that forced recoveries have replaced with this one,
 * and their members that have not rejoined yet
 * @param latest the outcome of the forced recovery that created this replica's group, or
 * else the reason why its latest automatic attempt was refused
 */
public record ForcedRecoveryReport(GroupAncestry ancestry, @Nullable ForcedRecoveryOutcome latest) {

	public static final ForcedRecoveryReport NONE = new ForcedRecoveryReport(GroupAncestry.NONE, null);

}
