package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.StateCheck;
import org.jspecify.annotations.Nullable;

/**
 * Heartbeat between members, answered by {@link Pong}. It is not in the paper, and lets
 * every member know which other members it can reach.
 *
 * @param header the sender
 * @param normal whether the sender's status is normal
 * @param lifecycle whether the sender's application is starting, has been ready or is
 * stopping
 * @param stateCheck whether the sender's release can read the state
 * @param location the sender's failure domains, or an empty string
 * @param voters how many voters the sender is configured for, or 0 without discovery
 * @param obstacle why the sender does not acknowledge entries
 * @param stalling whether the sender's process or sweeps have often stalled recently
 * @param build the software that the sender runs
 * @param stateQuotaBytes the maximum state size that the sender can hold, or
 * {@link Long#MAX_VALUE} if its release has no quota
 * @param quotaReason what determines that size
 * @param sentAtNanos the sender's monotonic clock, which the response echoes
 * @param holdings whether the sender is a witness, and which committed log entries it can
 * supply
 * @param arbiterCheck reserved, and always sent as {@code null}
 */
public record Ping(Header header, boolean normal, Lifecycle lifecycle, StateCheck stateCheck, String location,
		int voters, Obstacle obstacle, boolean stalling, Build build, long stateQuotaBytes,
		QuotaSource.Reason quotaReason, long sentAtNanos, Holdings holdings,
		@Nullable ArbiterCheck arbiterCheck) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
