package dev.viewstamped.internal.protocol.replica.port;

import java.util.SortedMap;

import dev.viewstamped.internal.protocol.model.MembershipDecision;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's report that exists only if the group manages its own members.
 *
 * @param options the settings of this replica
 * @param decisions the latest decisions that this replica has applied, by op-number
 * @param drain whether this replica may exit
 * @param domainOfMajority the narrowest named failure domain that holds most of the
 * votes, if any
 */
public record AutopilotReport(AutopilotOptions options, SortedMap<Long, MembershipDecision> decisions, Drain drain,
		@Nullable String domainOfMajority) {

	/**
	 * The progress of a replica whose application is about to stop.
	 */
	public enum Drain {

		/**
		 * The primary may not know of a stop, and could still give the replica a vote.
		 */
		UNANNOUNCED,

		/** The replica has a vote. */
		VOTING,

		/** It has given up its vote, but the new members may still need its state. */
		TRANSITIONING,

		/** The group does not depend on the replica, which may exit. */
		RETIRED,

		/** No replica remains that could take over, so the replica may exit. */
		ALL_STOPPING

	}

}
