package dev.viewstamped.internal.protocol.replica.report;

import java.util.Map;
import java.util.SortedMap;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's report that exists only if the group manages its own members.
 *
 * @param options the settings of this replica
 * @param decisions the latest membership decisions that this replica has applied, by
 * op-number
 * @param drain whether this replica may exit
 * @param domainOfMajority the narrowest named failure domain that holds most of the
 * votes, if any
 * @param awaitsVote whether this replica should not report that it is ready yet, because
 * it may be about to get a vote
 * @param logPosition the position of this replica's log
 * @param lifecycles the lifecycle stages of this replica and of those that reported one,
 * by ID
 * @param instancesToForm how many instances a new group needs after a full stop, or 0 in
 * durable mode
 */
public record AutopilotReport(AutopilotOptions options, SortedMap<Long, MembershipDecision> decisions, Drain drain,
		@Nullable String domainOfMajority, boolean awaitsVote, Viewstamp logPosition,
		Map<Integer, Lifecycle> lifecycles, int instancesToForm) {

	/**
	 * The progress of a replica whose application is about to stop.
	 */
	public enum Drain {

		/**
		 * The group has not yet committed that the replica is leaving, so it could still
		 * give the replica a vote, or wait for it in a forced recovery.
		 */
		UNANNOUNCED,

		/** The replica still has a vote, so it may not exit yet. */
		VOTING,

		/** The replica has no vote now, but the new members may need its state. */
		TRANSITIONING,

		/** The group does not depend on the replica, which may exit. */
		RETIRED,

		/** The replica has no state and cannot obtain any, so it may exit. */
		STRANDED,

		/** The replica keeps its place in the group with its directory, and may exit. */
		ON_DISK,

		/** No replica remains that could take over, so the replica may exit. */
		ALL_STOPPING

	}

}
