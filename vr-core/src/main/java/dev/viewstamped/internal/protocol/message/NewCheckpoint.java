package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CheckpointId;

/**
 * State transfer response that directs the receiver to the sender's latest checkpoint,
 * because the requested data is no longer available (§5.2). Sent in response to a
 * {@link GetState} for truncated entries, or to a {@link GetPages} for a checkpoint that
 * the sender does not have.
 *
 * @param header the sender, in the view whose log follows the checkpoint
 * @param checkpoint the checkpoint
 * @param stateBytes the encoded size of the checkpoint's state
 * @param scheduled whether the sender takes a checkpoint after each interval, so that the
 * other members probably have this one too
 */
public record NewCheckpoint(Header header, CheckpointId checkpoint, long stateBytes,
		boolean scheduled) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
