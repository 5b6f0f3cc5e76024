package dev.viewstamped.internal.protocol.message;

/**
 * The primary's answer to {@link GetReadIndex}: the op-number that a backup must have
 * executed before it serves its waiting linearizable reads.
 *
 * @param header the primary
 * @param round the round of the question
 * @param opNumber all that anybody was told of before the question is up to this op
 * @param commitNumber what the backup may take for committed
 */
public record ReadIndex(Header header, long round, long opNumber, long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
