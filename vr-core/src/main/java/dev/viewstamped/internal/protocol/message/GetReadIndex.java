package dev.viewstamped.internal.protocol.message;

/**
 * Asks the primary for the read index: the op-number that a backup must have applied
 * before it serves its waiting queries (§6.3). The backup is in the header's view when it
 * sends this request, so the request also confirms that view for those queries.
 *
 * @param header the backup
 * @param round identifies the request. It stays the same on retransmission, and differs
 * between the backup's processes
 * @param onLease whether all of the waiting queries may rely on the primary's lease
 * (§6.3.1)
 * @param advanceTime whether a query needs the time to advance, in which case the read
 * index is that of a new entry
 */
public record GetReadIndex(Header header, long round, boolean onLease, boolean advanceTime) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
