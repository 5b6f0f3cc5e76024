package dev.viewstamped.internal.protocol.message;

/**
 * A backup's response to {@link ConfirmView}. It confirms that the backup is still in the
 * primary's view, and states whether it grants the read lease.
 *
 * @param header the backup
 * @param round the round of the request
 * @param granted whether the backup refrains from a view change for the requested time
 * @param maxCommitNumber the highest op-number that the backup may have committed
 */
public record ConfirmViewOk(Header header, long round, boolean granted, long maxCommitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
