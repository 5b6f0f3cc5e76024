package dev.viewstamped.internal.protocol.replica.core;

import java.util.Arrays;

import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import org.jspecify.annotations.Nullable;

/**
 * Guards against clock skew: clamps the time that the primary stamps on log entries
 * (§4.4) to bounds derived from the wall clocks of a quorum. The primary's own clock
 * counts between them, so that one clock that is wrong, by whatever it is, takes the
 * group's time nowhere. Not in the paper, which trusts the primary's clock.
 * <p>
 * What a member's clock shows now is known from its latest answer to a ping, by how much
 * of this replica's monotonic time has passed: no less than since the answer came, and no
 * more than since the ping was sent.
 */
public final class ClockBounds {

	private static final long UNKNOWN = Peer.NEVER;

	private final ReplicaState state;

	/** For which the bounds were found; {@code null} if there is a newer reading. */
	private @Nullable Configuration configuration;

	/** What a quorum of the others has reached, less the monotonic clock. */
	private long earliestNanos;

	/** What a quorum has reached once this replica has, less the monotonic clock. */
	private long latestNanos;

	ClockBounds(ReplicaState state) {
		this.state = state;
	}

	public void on(Pong pong) {
		long now = this.state.time().monotonicNanos();
		if (pong.sentAtNanos() <= now) {
			read(pong.header().from(), pong.wallClockNanos() - now, pong.wallClockNanos() - pong.sentAtNanos());
		}
	}

	/**
	 * A member consents to the group that this replica has proposed: so the first command
	 * has a bound already.
	 */
	public void on(Consent consent, long proposedNanos) {
		read(consent.header().from(), consent.wallClockNanos() - this.state.time().monotonicNanos(),
				consent.wallClockNanos() - proposedNanos);
	}

	private void read(int memberId, long earliest, long latest) {
		Peer peer = this.state.peer(memberId);
		peer.earliestClockNanos = earliest;
		peer.latestClockNanos = latest;
		this.configuration = null;
	}

	/**
	 * This replica's wall clock, as far as a quorum agrees.
	 * @return nanoseconds of the Unix epoch; 0 while the clocks of too few are known
	 */
	public long wallClockNanos() {
		return bounded(this.state.time().wallClockNanos());
	}

	/**
	 * What has to be added to this replica's wall clock for a quorum to agree.
	 * @return nanoseconds; 0 while the clocks of too few are known
	 */
	public long correctionNanos() {
		long own = this.state.time().wallClockNanos();
		long agreed = bounded(own);
		return (agreed != 0) ? agreed - own : 0;
	}

	private long bounded(long own) {
		find();
		long time = own;
		long now = this.state.time().inputNanos();
		if (this.earliestNanos != UNKNOWN) {
			time = Math.max(time, this.earliestNanos + now - toleranceNanos());
		}
		if (this.state.quorums().needed() == 1) {
			return time;
		}
		return (this.latestNanos != UNKNOWN) ? Math.min(time, this.latestNanos + now + toleranceNanos()) : 0;
	}

	/**
	 * How far the wall clock of another member is ahead of what a quorum agrees on.
	 * @return nanoseconds, negative if it is behind; 0 if that is unknown or no more than
	 * the clocks of one group may differ by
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
		// What is agreed on may differ from each clock of the quorum by the tolerance
		return (aheadNanos > 2 * toleranceNanos()) ? aheadNanos
				: (behindNanos > 2 * toleranceNanos()) ? -behindNanos : 0;
	}

	/** Clocks that are kept by a time service differ by far less. */
	private long toleranceNanos() {
		return this.state.timing().viewChangeTimeoutNanos();
	}

	private void find() {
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
		int needed = this.state.quorums().needed();
		this.earliestNanos = reachedBy(needed, earliest);
		this.latestNanos = reachedBy(needed - 1, latest);
	}

	private static long reachedBy(int members, long[] values) {
		Arrays.sort(values);
		return (members > 0 && members <= values.length) ? values[values.length - members] : UNKNOWN;
	}

}
