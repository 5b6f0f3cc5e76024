package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CheckpointId;

/**
 * Announces the digest of the sender's latest checkpoint, so that replicas can detect
 * diverged state. All take theirs at the same op-numbers, so the digests must be the
 * same.
 *
 * @param header the sender
 * @param checkpoint the checkpoint
 */
public record CheckpointTaken(Header header, CheckpointId checkpoint) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
