package dev.viewstamped.internal.protocol.message;

/**
 * A backup's answer to {@link ConfirmView}: confirms that it is still in the primary's
 * view, and says whether it grants the read lease.
 *
 * @param header the backup
 * @param round the round of the question
 * @param granted whether the sender lets the view stand for as long as it was asked to
 */
public record ConfirmViewOk(Header header, long round, boolean granted) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
