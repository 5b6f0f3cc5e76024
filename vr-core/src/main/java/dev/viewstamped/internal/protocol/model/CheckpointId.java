package dev.viewstamped.internal.protocol.model;

import dev.viewstamped.Viewstamp;

/**
 * Identity of a checkpoint (§5.1).
 *
 * @param viewstamp the viewstamp of the last entry that the checkpoint includes
 * @param digest the digest of its root page, which covers its entire content
 */
public record CheckpointId(Viewstamp viewstamp, Digest digest) {

	public long opNumber() {
		return this.viewstamp.opNumber();
	}

}
