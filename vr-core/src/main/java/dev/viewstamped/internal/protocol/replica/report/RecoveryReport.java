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
 * @param arbiter the state of the arbiter, or {@code null} if there is none
 */
public record RecoveryReport(GroupAncestry ancestry, @Nullable RecoveryOutcome latest,
		@Nullable ArbiterReport arbiter) {

	public static final RecoveryReport NONE = new RecoveryReport(GroupAncestry.NONE, null, null);

	/**
	 * Return whether a takeover has created this replica's group.
	 */
	public boolean isTakeover() {
		return this.ancestry.succession() != null && this.ancestry.succession().takeover();
	}

}
