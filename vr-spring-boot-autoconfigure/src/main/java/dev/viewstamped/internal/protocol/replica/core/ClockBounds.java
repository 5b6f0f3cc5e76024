package dev.viewstamped.internal.protocol.replica.core;

import java.util.Arrays;

import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import org.jspecify.annotations.Nullable;

/**
 * Guards against clock skew by clamping the primary's timestamps on log entries (§4.4) to
 * bounds derived from the wall clocks of a quorum. Within those bounds, the primary uses
 * its own clock. A single wrong clock therefore cannot shift the group's time, however
 * large its error. Not in the paper, which trusts the primary's clock.
 * <p>
 * A member's current time is estimated from its latest response to a ping, plus the
 * monotonic time that has elapsed on this replica. The elapsed time is at least the time
 * since the response arrived, and at most the time since the ping was sent.
 */
public final class ClockBounds {

	private static final long UNKNOWN = Peer.NEVER;

	private final ReplicaState state;

	/**
	 * The configuration for which the bounds were computed, or {@code null} if a newer
	 * reading has arrived.
	 */
	private @Nullable Configuration configuration;

	/**
	 * The lower bound: the time that a quorum of the other members has reached, as an
	 * offset from the monotonic clock.
	 */
	private long earliestNanos;

	/**
	 * The upper bound: the time that enough other members may have reached to form a
	 * quorum with this replica, as an offset from the monotonic clock.
	 */
	private long latestNanos;

	ClockBounds(ReplicaState state) {
		this.state = state;
	}

	public void on(Pong pong) {
		long now = this.state.time().monotonicNanos();
		if (pong.sentAtNanos() <= now) {
			addReading(pong.header().from(), pong.wallClockNanos() - now, pong.wallClockNanos() - pong.sentAtNanos());
		}
	}

	/**
	 * Record the clock of a member that consents to the group that this replica proposed,
	 * so that the timestamp of the first command is bounded too.
	 */
	public void on(Consent consent, long proposedNanos) {
		addReading(consent.header().from(), consent.wallClockNanos() - this.state.time().monotonicNanos(),
				consent.wallClockNanos() - proposedNanos);
	}

	private void addReading(int memberId, long earliest, long latest) {
		Peer peer = this.state.peer(memberId);
		peer.earliestClockNanos = earliest;
		peer.latestClockNanos = latest;
		this.configuration = null;
	}

	/**
	 * Return this replica's wall clock, clamped to the bounds derived from a quorum.
	 * @return nanoseconds since the Unix epoch, or 0 if too few clocks are known
	 */
	public long wallClockNanos() {
		return clamp(this.state.time().wallClockNanos());
	}

	/**
	 * Return the offset that brings this replica's wall clock within the bounds.
	 * @return the offset in nanoseconds, or 0 if too few clocks are known
	 */
	public long correctionNanos() {
		long own = this.state.time().wallClockNanos();
		long agreed = clamp(own);
		return (agreed != 0) ? agreed - own : 0;
	}

	private long clamp(long own) {
		computeBounds();
		long time = own;
		long now = this.state.time().inputNanos();
		if (this.earliestNanos != UNKNOWN) {
			time = Math.max(time, this.earliestNanos + now - toleranceNanos());
		}
		if (this.state.quorums().majority() == 1) {
			return time;
		}
		return (this.latestNanos != UNKNOWN) ? Math.min(time, this.latestNanos + now + toleranceNanos()) : 0;
	}

	/**
	 * Return how far another member's wall clock is ahead of the quorum's time.
	 * @return the skew in nanoseconds (negative if the clock is behind), or 0 if the skew
	 * is unknown or within the tolerance
	 */
	long aheadNanos(int memberId) {
		Peer peer = this.state.peer(memberId);
		long time = wallClockNanos();
		if (peer.earliestClockNanos == UNKNOWN || time == 0) {
			return 0;
		}
		long agreed = time - this.state.time().inputNanos();
		long aheadNanos = peer.earliestClockNanos - agreed;
		long behindNanos = agreed - peer.latestClockNanos;
		// The agreed time may itself differ from each clock in the quorum by the
		// tolerance
		return (aheadNanos > 2 * toleranceNanos()) ? aheadNanos
				: (behindNanos > 2 * toleranceNanos()) ? -behindNanos : 0;
	}

	/**
	 * Return the tolerated skew. Clocks that are synchronized by a time service differ by
	 * far less.
	 */
	private long toleranceNanos() {
		return this.state.timing().viewChangeTimeoutNanos();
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
				Peer peer = this.state.peer(member.memberId());
				earliest[i] = peer.earliestClockNanos;
				latest[i++] = peer.latestClockNanos;
			}
		}
		int needed = this.state.quorums().majority();
		this.earliestNanos = reachedBy(needed, earliest);
		this.latestNanos = reachedBy(needed - 1, latest);
	}

	private static long reachedBy(int members, long[] values) {
		Arrays.sort(values);
		return (members > 0 && members <= values.length) ? values[values.length - members] : UNKNOWN;
	}

}
