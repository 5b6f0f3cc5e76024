package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CheckpointId;

/**
 * Announces the digest of the sender's latest checkpoint, so that replicas can detect
 * diverged state. All replicas take checkpoints at the same op-numbers, so their digests
 * must match.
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
