package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.GroupAncestry;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's status report that covers forced recoveries.
 *
 * @param ancestry the predecessors of the group, and their members that have yet to
 * return
 * @param latest the recovery with which this incarnation started its group, or else the
 * refusal of an automatic recovery that it is attempting
 */
public record RecoveryReport(GroupAncestry ancestry, @Nullable RecoveryOutcome latest) {

	public static final RecoveryReport NONE = new RecoveryReport(GroupAncestry.NONE, null);

}
