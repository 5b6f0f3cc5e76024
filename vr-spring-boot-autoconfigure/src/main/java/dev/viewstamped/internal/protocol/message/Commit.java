package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CrashVector;

/**
 * COMMIT (§4.1 step 6): the heartbeat of an idle primary, with its commit-number.
 *
 * @param header the primary
 * @param earlyCommit as in {@link Prepare}
 * @param crashVector as in {@link Prepare}
 * @param opNumber op-number up to which the primary has sent entries
 * @param commitNumber op-number up to which entries are committed, for a backup that has
 * them
 */
public record Commit(Header header, boolean earlyCommit, CrashVector crashVector, long opNumber,
		long commitNumber) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.LOG;
	}

}
