package dev.viewstamped.internal.protocol.message;

/**
 * Asks the primary for the read index: the op that a backup must have executed before it
 * answers the queries that wait there (§6.3). As the backup is in the header's view when
 * it asks, it confirms that view for them.
 *
 * @param header the backup
 * @param round says which question it is: the same when one is repeated, and another one
 * in each process of the backup
 * @param onLease whether all of them may be answered on the primary's lease (§6.3.1)
 */
public record GetReadIndex(Header header, long round, boolean onLease) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
