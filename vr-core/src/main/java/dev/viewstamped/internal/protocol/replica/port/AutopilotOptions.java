package dev.viewstamped.internal.protocol.replica.port;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a group that manages its own members.
 *
 * @param members how many of the instances vote
 * @param replaceAfterNanos how long a member or standby may be silent before it loses its
 * place
 * @param drainTimeoutNanos how long a stopping member waits to be relieved of its vote
 * @param census proves which instances are gone, or {@code null} if the platform cannot
 */
public record AutopilotOptions(int members, long replaceAfterNanos, long drainTimeoutNanos, @Nullable Census census) {

	public AutopilotOptions(int members, long replaceAfterNanos, long drainTimeoutNanos) {
		this(members, replaceAfterNanos, drainTimeoutNanos, null);
	}

	public AutopilotOptions withCensus(Census newCensus) {
		return new AutopilotOptions(this.members, this.replaceAfterNanos, this.drainTimeoutNanos, newCensus);
	}

}
