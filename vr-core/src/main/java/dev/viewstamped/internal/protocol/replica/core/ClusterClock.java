package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.clock.Agreement;
import dev.viewstamped.internal.protocol.replica.clock.Interval;
import dev.viewstamped.internal.protocol.replica.clock.LogTime;
import dev.viewstamped.internal.protocol.replica.clock.Rates;
import dev.viewstamped.internal.protocol.replica.clock.StepGuard;
import dev.viewstamped.internal.protocol.replica.clock.WallClockSamples;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport.MemberClock;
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
 * <p>
 * The clamped time is the <i>time of the clocks</i>. The group's time differs from it
 * only while the {@link StepGuard} holds back a step, or while the log is ahead
 * ({@link LogTime}).
 */
public final class ClusterClock {

	/**
	 * A clock is reported as wrong if it is off by more than this many view-change
	 * timeouts. One is too few, because the group's time may itself be off by that much.
	 */
	private static final int WRONG_OFFSET_TIMEOUTS = 2;

	private final ReplicaState state;

	private final ClockBounds bounds;

	private final StepGuard steps;

	private final LogTime logTime = new LogTime();

	private @Nullable Agreement agreement;

	/** When the clocks' agreement expires, by the monotonic clock. */
	private long agreedUntilNanos;

	ClusterClock(ReplicaState state) {
		this.state = state;
		this.bounds = new ClockBounds(state);
		this.steps = new StepGuard(state.timing().viewChangeTimeoutNanos());
	}

	public void on(Pong pong) {
		long now = this.state.time().monotonicNanos();
		if (pong.sentAtNanos() <= now) {
			Peer peer = this.state.peer(pong.header().from());
			peer.clockRate.add(pong.sentAtNanos(), now, pong.monotonicNanos());
			learn(pong.followedNanos(), now);
			addReading(peer, pong.wallClockNanos(), pong.sentAtNanos(), now);
		}
	}

	/**
	 * Record the wall clock that a member reports when it accepts this replica's
	 * bootstrap proposal, so that clock readings exist before the first command.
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
		tick();
	}

	public void tick() {
		long clocks = clamp(this.state.time().wallClockNanos());
		long now = this.state.time().monotonicNanos();
		long logged = this.state.log().lastTimestampNanos();
		this.logTime.update(logged, now);
		if (clocks != 0) {
			this.steps.update(clocks - now, isAlone() || agreementAt(now) != null, logged - now, now);
		}
	}

	/**
	 * Return this replica's estimate of the wall-clock time, ignoring any large clock
	 * jump that it has not accepted yet. Other replicas use it to detect such jumps.
	 * @return nanoseconds since the Unix epoch, or 0 if unknown
	 */
	public long followedNanos() {
		return this.steps.hasTime() ? this.state.time().inputNanos() + this.steps.followedNanos() : 0;
	}

	/**
	 * Record the {@link #followedNanos()} of another replica or incarnation, as a
	 * baseline for detecting clock jumps.
	 */
	public void learn(long followedNanos, long nowNanos) {
		if (followedNanos != 0) {
			this.steps.learn(followedNanos - nowNanos);
		}
	}

	/**
	 * Return whether this is the only member, which then follows its own clock.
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
		long clocks = clamp(this.state.time().wallClockNanos());
		if (clocks == 0 && !this.steps.hasTime()) {
			return 0;
		}
		long now = this.state.time().inputNanos();
		return Math.max(withoutStep(clocks, now), earliestNanos(now));
	}

	private long earliestNanos(long now) {
		return this.logTime.atHalfSpeed(this.state.log().lastTimestampNanos(), now);
	}

	/**
	 * Return the wall-clock time without any jump that the {@link StepGuard} has not
	 * accepted yet. A backward jump may correct a wrong clock, so undoing it never yields
	 * a time later than the one extrapolated from the log's timestamps.
	 */
	private long withoutStep(long clocks, long now) {
		long step = (clocks != 0) ? this.steps.step(clocks - now) : 0;
		if (step >= 0) {
			return clocks - step;
		}
		long vouched = this.logTime.atFullSpeed(this.state.log().lastTimestampNanos(), now);
		return Math.max(clocks, Math.min(clocks - step, vouched));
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
		// Read the monotonic clock again. The cached value dates from the start of this
		// input, and if it is stale, a correct wall clock seems to be ahead
		long now = this.state.time().monotonicNanos();
		return now + agreed.interval().clamp(own - now);
	}

	private @Nullable Agreement agreementAt(long now) {
		return (now - this.agreedUntilNanos <= 0) ? this.agreement : null;
	}

	/**
	 * Return whether a member's clock rate is accurate enough for its grants to count
	 * towards a read lease.
	 */
	public boolean countsForLeases(int memberId) {
		return memberId == this.state.self() || this.state.peer(memberId).clockRate.countsForLeases();
	}

	public ClockReport report() {
		long own = this.state.time().wallClockNanos();
		long now = this.state.time().monotonicNanos();
		long clocksTime = clamp(own);
		long time = withoutStep(clocksTime, now);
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
		if (time == 0) {
			return new ClockReport(0, -1, 0, 0, rates.lead(), clocks);
		}
		long groupTime = Math.max(time, earliestNanos(now));
		return new ClockReport(groupTime - own, errorNanos(clocksTime, groupTime, now, rates), clocksTime - time,
				Math.max(0, groupTime - clocksTime), rates.lead(), clocks);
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
	 * Return how far the group's time can be from a correct clock, or -1 if unknown. This
	 * adds up the error of the agreed interval, the distance of the group's time from
	 * that interval, and the drift of the monotonic clock since the last reading.
	 */
	private long errorNanos(long clocksTime, long groupTime, long now, Rates rates) {
		if (isAlone()) {
			return Math.abs(groupTime - clocksTime);
		}
		Agreement agreed = agreementAt(now);
		if (agreed == null) {
			return -1;
		}
		long outsideNanos = (groupTime != clocksTime)
				? Math.abs(groupTime - now - agreed.interval().clamp(groupTime - now)) : 0;
		long ageNanos = now - (this.agreedUntilNanos - WallClockSamples.maxAgeNanos(this.state.timing()));
		double drift = Math.abs(1 - 1 / rates.relativeToMedian(1));
		return agreed.errorNanos() + outsideNanos + (long) (Math.min(drift, 1) * ageNanos);
	}

}
