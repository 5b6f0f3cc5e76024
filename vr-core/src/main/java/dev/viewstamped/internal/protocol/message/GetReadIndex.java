package dev.viewstamped.internal.protocol.message;

/**
 * Asks the primary for the read index: the op-number that a backup must have applied
 * before it serves its waiting queries (§6.3). The request also counts as this backup's
 * confirmation that the primary's view is still current.
 *
 * @param header the backup
 * @param round identifies the request. It stays the same on retransmission, and differs
 * between the backup's processes
 * @param onLease whether all of the waiting queries may rely on the primary's lease
 * (§6.3.1)
 * @param advanceTime whether the primary must append a log entry that advances the
 * replicated time, and return its op-number as the read index
 */
public record GetReadIndex(Header header, long round, boolean onLease, boolean advanceTime) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
