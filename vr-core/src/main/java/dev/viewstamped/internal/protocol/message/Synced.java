package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CrashVector;

/**
 * A durable primary's notice to a backup that entries lack only that backup's disk for a
 * quorum. Not in the paper. It is not acknowledged, because the next {@link Commit} makes
 * up for its loss.
 *
 * @param header identifies the primary
 * @param crashVector the latest incarnation of each member, as in {@link Prepare}
 * @param opNumber the op-number up to which the entries are on the primary's disk, or are
 * already committed
 */
public record Synced(Header header, CrashVector crashVector, long opNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.LOG;
	}

}
