package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.clock.Agreement;
import dev.viewstamped.internal.protocol.replica.clock.Interval;
import dev.viewstamped.internal.protocol.replica.clock.Rates;
import dev.viewstamped.internal.protocol.replica.clock.WallClockSamples;
import dev.viewstamped.internal.protocol.replica.port.ClockReport;
import dev.viewstamped.internal.protocol.replica.port.ClockReport.MemberClock;
import org.jspecify.annotations.Nullable;

/**
 * The group's time, from which the primary takes the timestamps of log entries (§4.4). It
 * is this replica's wall clock, clamped to the interval on which a majority of the clocks
 * agrees. Wrong clocks in a minority therefore cannot shift it, however large their
 * error. Not in the paper, which trusts the primary's clock.
 * <p>
 * The {@link Agreement} is computed whenever a reading arrives, and not for each command.
 * Without one, the wider {@link ClockBounds} apply, because a primary that refused to
 * assign timestamps would block a group that can otherwise serve.
 */
public final class ClusterClock {

	/**
	 * The offset beyond which a clock is reported as wrong. Without an agreement, the
	 * group's time may itself be one timeout away from the right clocks.
	 */
	private static final int WRONG_OFFSET_TIMEOUTS = 2;

	private final ReplicaState state;

	private final ClockBounds bounds;

	private @Nullable Agreement agreement;

	/** When the agreement expires, by the monotonic clock. */
	private long agreedUntilNanos;

	ClusterClock(ReplicaState state) {
		this.state = state;
		this.bounds = new ClockBounds(state);
	}

	public void on(Pong pong) {
		long now = this.state.time().monotonicNanos();
		if (pong.sentAtNanos() <= now) {
			Peer peer = this.state.peer(pong.header().from());
			peer.clockRate.add(pong.sentAtNanos(), now, pong.monotonicNanos());
			addReading(peer, pong.wallClockNanos(), pong.sentAtNanos(), now);
		}
	}

	/**
	 * Record the clock of a member that consents to the group that this replica proposed,
	 * so that the timestamp of the first command is bounded too.
	 */
	public void on(Consent consent, long proposedNanos) {
		addReading(this.state.peer(consent.header().from()), consent.wallClockNanos(), proposedNanos,
				this.state.time().monotonicNanos());
	}

	private void addReading(Peer peer, long wallClockNanos, long sentNanos, long now) {
		peer.wallClock.add(Interval.ofReading(wallClockNanos, sentNanos, now), now);
		this.bounds.invalidate();
		this.agreement = isAlone() ? null : Agreement.find(samples(now), this.state.quorums().majority(),
				this.state.timing().viewChangeTimeoutNanos());
		this.agreedUntilNanos = now + WallClockSamples.maxAgeNanos(this.state.timing());
	}

	/**
	 * The only member of a group follows its own clock, even while a standby responds.
	 */
	private boolean isAlone() {
		return this.state.quorums().size() == 1 && this.state.isMember();
	}

	private List<Interval> samples(long now) {
		List<Interval> samples = new ArrayList<>();
		for (Member member : this.state.configuration().members()) {
			Interval sample = (member.memberId() == this.state.self())
					? Interval.point(this.state.time().wallClockNanos() - this.state.time().monotonicNanos())
					: this.state.peer(member.memberId()).wallClock.sample(now);
			if (sample != null) {
				samples.add(sample);
			}
		}
		return samples;
	}

	/**
	 * Return the group's time.
	 * @return nanoseconds since the Unix epoch, or 0 if too few clocks are known
	 */
	public long wallClockNanos() {
		return clamp(this.state.time().wallClockNanos());
	}

	private long clamp(long own) {
		long input = this.state.time().inputNanos();
		Agreement agreed = agreementAt(input);
		if (agreed == null) {
			return this.bounds.clamp(own);
		}
		if (agreed.interval().contains(own - input)) {
			return own;
		}
		// A right clock also seems to be ahead if the input has taken a while
		long now = this.state.time().monotonicNanos();
		return now + agreed.interval().clamp(own - now);
	}

	private @Nullable Agreement agreementAt(long now) {
		return (now - this.agreedUntilNanos <= 0) ? this.agreement : null;
	}

	/**
	 * Return whether a member's grants count towards a read lease, which depends on the
	 * rate of its clock.
	 */
	public boolean countsForLeases(int memberId) {
		return memberId == this.state.self() || this.state.peer(memberId).clockRate.countsForLeases();
	}

	public ClockReport report() {
		long own = this.state.time().wallClockNanos();
		long now = this.state.time().monotonicNanos();
		long time = clamp(own);
		List<Member> members = this.state.configuration().members();
		double[] measured = new double[members.size()];
		for (int i = 0; i < measured.length; i++) {
			measured[i] = rate(members.get(i).memberId());
		}
		Rates rates = new Rates(measured, this.state.quorums().majority());
		List<MemberClock> clocks = new ArrayList<>();
		clocks.add(describe(this.state.self(), Interval.point(own - now), time, now, rates));
		for (Member member : members) {
			int id = member.memberId();
			if (id != this.state.self()) {
				clocks.add(describe(id, this.state.peer(id).wallClock.latest(), time, now, rates));
			}
		}
		return new ClockReport((time != 0) ? time - own : 0, errorNanos(own, now, rates), rates.lead(), clocks);
	}

	private double rate(int memberId) {
		return (memberId == this.state.self()) ? 1 : this.state.peer(memberId).clockRate.rate();
	}

	private MemberClock describe(int memberId, @Nullable Interval latest, long time, long now, Rates rates) {
		Long offsetNanos = null;
		long aheadNanos = 0;
		if (latest != null && time != 0) {
			long group = time - now;
			Interval sample = (memberId == this.state.self()) ? latest
					: this.state.peer(memberId).wallClock.sample(now);
			offsetNanos = (sample != null) ? sample.middleNanos() - group : null;
			long leastNanos = latest.clamp(group) - group;
			boolean wrong = Math.abs(leastNanos) > WRONG_OFFSET_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
			aheadNanos = wrong ? leastNanos : 0;
		}
		double rate = rate(memberId);
		return new MemberClock(memberId, offsetNanos, aheadNanos, rates.relativeToMedian(rate), rates.isWrong(rate),
				countsForLeases(memberId));
	}

	/**
	 * Timestamps never decrease, so they stay ahead of the interval until it has caught
	 * up with the last one. Between two readings, the interval advances with this
	 * replica's monotonic clock, so the error grows with the drift of that clock.
	 */
	private long errorNanos(long own, long now, Rates rates) {
		if (isAlone()) {
			return Math.max(0, this.state.log().lastTimestampNanos() - own);
		}
		Agreement agreed = agreementAt(now);
		if (agreed == null) {
			return -1;
		}
		long aheadNanos = this.state.log().lastTimestampNanos() - (now + agreed.interval().lastNanos());
		long ageNanos = now - (this.agreedUntilNanos - WallClockSamples.maxAgeNanos(this.state.timing()));
		double drift = Math.abs(1 - 1 / rates.relativeToMedian(1));
		return agreed.errorNanos() + Math.max(0, aheadNanos) + (long) (Math.min(drift, 1) * ageNanos);
	}

}
