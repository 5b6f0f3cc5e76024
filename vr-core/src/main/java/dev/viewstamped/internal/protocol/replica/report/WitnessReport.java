package dev.viewstamped.internal.protocol.replica.report;

import java.util.Collections;
import java.util.SortedMap;

import dev.viewstamped.internal.protocol.model.MemberKind;

/**
 * The part of a replica's status report that covers witnesses (§6.1).
 *
 * @param kind the kind of this replica
 * @param witnesses the members and standbys that are known to be witnesses, by member ID,
 * including this replica and those that are down
 * @param baseOpNumber the last op-number that a witness that keeps only the log has
 * dropped, or 0 if no such witness is a member
 * @param stableOpNumber the op-number up to which a replication quorum of full members
 * holds all entries, or 0 if no such witness is a member
 * @param underReplicated whether {@code baseOpNumber} has exceeded {@code stableOpNumber}
 * for a view-change timeout
 * @param maxLogBytes the limit of this replica's log if it keeps only the log, otherwise
 * 0
 */
public record WitnessReport(MemberKind kind, SortedMap<Integer, MemberKind> witnesses, long baseOpNumber,
		long stableOpNumber, boolean underReplicated, long maxLogBytes) {

	/** The report of a full member that knows of no witness. */
	public static final WitnessReport NONE = new WitnessReport(MemberKind.FULL, Collections.emptySortedMap(), 0, 0,
			false, 0);

	/**
	 * Return whether a member or standby is known to be a witness of either kind.
	 */
	public boolean isWitness(int memberId) {
		return this.witnesses.containsKey(memberId);
	}

}
