package dev.viewstamped.internal.protocol.model;

/**
 * What a replica reports about the committed entries that it can supply.
 *
 * @param kind the kind of the replica
 * @param heldOpNumber the op-number up to which the replica holds committed entries (on
 * disk, in durable mode). A log-only witness reports instead how far it knows a
 * replication quorum of full members to hold them
 * @param baseOpNumber the last op-number that a log-only witness has dropped from its
 * log, or 0 for a replica with state
 * @param maxLogBytes the limit of such a witness's log, or 0 for a replica with state
 */
public record Holdings(MemberKind kind, long heldOpNumber, long baseOpNumber, long maxLogBytes) {

	/** The holdings of a replica that has reported none. */
	public static final Holdings UNKNOWN = new Holdings(MemberKind.FULL, 0, 0, 0);

}
