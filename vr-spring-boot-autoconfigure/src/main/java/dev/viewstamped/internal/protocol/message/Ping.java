package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.Build;

/**
 * Heartbeat between members, answered by {@link Pong}. Not in the paper: it lets every
 * member know which others it can reach.
 *
 * @param header the sender
 * @param normal whether the sender's status is normal
 * @param stopping whether the sender's application is about to stop
 * @param build what the sender runs
 * @param stateQuotaBytes the largest state that the sender can hold;
 * {@link Long#MAX_VALUE} if its release has no quota
 * @param sentAtNanos the sender's monotonic clock, sent back by the answer
 */
public record Ping(Header header, boolean normal, boolean stopping, Build build, long stateQuotaBytes,
		long sentAtNanos) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
