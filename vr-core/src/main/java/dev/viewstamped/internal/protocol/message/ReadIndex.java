package dev.viewstamped.internal.protocol.message;

/**
 * The primary's response to {@link GetReadIndex}: the op-number that a backup must have
 * applied before it serves its waiting linearizable reads.
 *
 * @param header the primary
 * @param round the round of the request
 * @param opNumber an op-number that covers every result returned to any client before the
 * request
 * @param commitNumber the op-number up to which the backup may treat entries as committed
 */
public record ReadIndex(Header header, long round, long opNumber, long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
