package dev.viewstamped.internal.protocol.replica.core;

import java.util.Arrays;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.clock.Interval;
import org.jspecify.annotations.Nullable;

/**
 * Fallback limits on the group's time, used while no majority of the wall clocks agrees.
 * They keep the time within one view-change timeout of the time that a majority of the
 * clocks has reached. They use the latest reading of each member, however old it is, so
 * they remain available when members fail or respond slowly.
 */
final class ClockBounds {

	private static final long UNKNOWN = Peer.NEVER;

	private final ReplicaState state;

	/**
	 * The configuration for which the bounds were computed, or {@code null} if a newer
	 * reading has arrived.
	 */
	private @Nullable Configuration configuration;

	/**
	 * The lower bound: the latest time that a majority of the wall clocks has certainly
	 * reached, without counting this replica's. An offset from the monotonic clock.
	 */
	private long earliestNanos;

	/**
	 * The upper bound: the latest time that a majority of the wall clocks may have
	 * reached, if this replica's counts as one. An offset from the monotonic clock.
	 */
	private long latestNanos;

	ClockBounds(ReplicaState state) {
		this.state = state;
	}

	void invalidate() {
		this.configuration = null;
	}

	/**
	 * Clamp a reading of this replica's wall clock to the bounds.
	 * @return nanoseconds since the Unix epoch, or 0 if too few clocks are known
	 */
	long clamp(long own) {
		computeBounds();
		long time = own;
		long now = this.state.time().inputNanos();
		long toleranceNanos = this.state.timing().viewChangeTimeoutNanos();
		if (this.earliestNanos != UNKNOWN) {
			time = Math.max(time, this.earliestNanos + now - toleranceNanos);
		}
		if (this.state.quorums().majority() == 1) {
			return time;
		}
		return (this.latestNanos != UNKNOWN) ? Math.min(time, this.latestNanos + now + toleranceNanos) : 0;
	}

	private void computeBounds() {
		if (this.configuration == this.state.configuration()) {
			return;
		}
		this.configuration = this.state.configuration();
		int others = this.state.quorums().size() - (this.state.isMember() ? 1 : 0);
		long[] earliest = new long[others];
		long[] latest = new long[others];
		int i = 0;
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self()) {
				Interval offset = this.state.peer(member.memberId()).wallClock.latest();
				earliest[i] = (offset != null) ? offset.firstNanos() : UNKNOWN;
				latest[i++] = (offset != null) ? offset.lastNanos() : UNKNOWN;
			}
		}
		int majority = this.state.quorums().majority();
		this.earliestNanos = reachedBy(majority, earliest);
		this.latestNanos = reachedBy(majority - 1, latest);
	}

	private static long reachedBy(int members, long[] values) {
		Arrays.sort(values);
		return (members > 0 && members <= values.length) ? values[values.length - members] : UNKNOWN;
	}

}
