package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CheckpointId;

/**
 * State transfer reply that names the sender's latest checkpoint for the receiver to
 * fetch, because what it asked for is no longer available (§5.2). Answers a
 * {@link GetState} for truncated entries, or a {@link GetPages} for a checkpoint that the
 * sender does not have.
 *
 * @param header the sender; its view is the one whose log follows the checkpoint
 * @param checkpoint the checkpoint
 */
public record NewCheckpoint(Header header, CheckpointId checkpoint) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
