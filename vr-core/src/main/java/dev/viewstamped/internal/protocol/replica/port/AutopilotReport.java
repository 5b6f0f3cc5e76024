package dev.viewstamped.internal.protocol.replica.port;

import java.util.Map;
import java.util.SortedMap;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Lifecycle;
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
 * @param awaitsVote whether this replica should not report that it is ready yet, because
 * it may be about to get a vote
 * @param logPosition how recent its log is
 * @param lifecycles the stage of its application, and of those of the other replicas that
 * have reported theirs, by ID
 */
public record AutopilotReport(AutopilotOptions options, SortedMap<Long, MembershipDecision> decisions, Drain drain,
		@Nullable String domainOfMajority, boolean awaitsVote, Viewstamp logPosition,
		Map<Integer, Lifecycle> lifecycles) {

	/**
	 * The progress of a replica whose application is about to stop.
	 */
	public enum Drain {

		/**
		 * The group has not committed that the replica is leaving, so it could still give
		 * it a vote, or wait for it in a recovery.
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
