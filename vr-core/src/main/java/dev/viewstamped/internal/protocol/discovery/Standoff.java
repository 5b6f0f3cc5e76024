package dev.viewstamped.internal.protocol.discovery;

import dev.viewstamped.internal.protocol.discovery.ProbeResult.Unknown.Cause;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import org.jspecify.annotations.Nullable;

/**
 * The wait of a directory without a quorum beside a serving group that
 * {@linkplain GroupSummary#mayBeShadowedBy may have formed by mistake}. No instance can
 * tell a volume that was mounted late from a stale disk. So the directory neither stops
 * that group nor is fenced, and it resumes only if that group loses its quorum in time.
 *
 * @param rival the younger group when it last had a quorum, or {@code null} if the
 * directory does not wait
 * @param quorumNanos when that was
 * @param waitedNanos how long the directory has waited beside that quorum
 */
record Standoff(@Nullable GroupSummary rival, long quorumNanos, long waitedNanos) {

	static final Standoff NONE = new Standoff(null, 0, 0);

	Standoff after(Observations seen, ProcessHistory history) {
		GroupSummary local = seen.local().group();
		if (local == null || !seen.settings().durable() || seen.round().bestInformed(local).hasQuorum()) {
			return NONE;
		}
		long sinceQuorumNanos = seen.nowNanos() - this.quorumNanos;
		for (GroupSummary other : seen.round().rivalsOf(local)) {
			if (other.hasQuorum() && history.resolved() && seen.round().bestInformed(local).mayBeShadowedBy(other)) {
				return new Standoff(other, seen.nowNanos(),
						isWith(other) ? this.waitedNanos + Math.min(sinceQuorumNanos, PolicyTiming.PATIENCE_NANOS) : 0);
			}
		}
		boolean mayStillServe = sinceQuorumNanos < PolicyTiming.PATIENCE_NANOS || hasSilentQuorum(seen.round());
		return (local.resuming() && mayStillServe) ? this : NONE;
	}

	/** Voters that only do not answer this instance may be serving others. */
	private boolean hasSilentQuorum(Round round) {
		return this.rival != null && this.rival.addresses()
			.stream()
			.limit(this.rival.voters())
			.filter((it) -> !round.hasDropped(it)
					&& (round.hasFailed(it, Cause.SLOW) || round.hasFailed(it, Cause.OTHER)))
			.count() > this.rival.voters() / 2;
	}

	boolean isWith(GroupSummary other) {
		return this.rival != null && this.rival.id().equals(other.id());
	}

	/** Return whether the time is up, and the rival has a quorum right now. */
	boolean hasExpired(long nowNanos) {
		return this.waitedNanos >= PolicyTiming.STANDOFF_NANOS && this.quorumNanos == nowNanos;
	}

}
