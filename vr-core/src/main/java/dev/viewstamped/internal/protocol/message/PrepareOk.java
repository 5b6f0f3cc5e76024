package dev.viewstamped.internal.protocol.message;

/**
 * PREPAREOK (§4.1 step 4): a backup's acknowledgement that it has all log entries of the
 * current view up to an op-number. Also sent in response to {@link Commit}, which
 * compensates for a lost acknowledgement.
 *
 * @param header the backup
 * @param opNumber the backup's op-number
 */
public record PrepareOk(Header header, long opNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.BINDING;
	}

}
