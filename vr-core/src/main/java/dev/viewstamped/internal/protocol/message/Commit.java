package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CrashVector;

/**
 * COMMIT (§4.1 step 6): the heartbeat of an idle primary, with its commit-number.
 *
 * @param header identifies the primary
 * @param viewStart as in {@link Prepare}
 * @param earlyCommit as in {@link Prepare}
 * @param crashVector as in {@link Prepare}
 * @param opNumber the highest op-number that the primary has sent
 * @param commitNumber the op-number up to which a backup may commit the entries that it
 * has
 */
public record Commit(Header header, long viewStart, boolean earlyCommit, CrashVector crashVector, long opNumber,
		long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.LOG;
	}

}
