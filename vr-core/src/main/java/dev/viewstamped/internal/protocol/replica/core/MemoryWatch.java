package dev.viewstamped.internal.protocol.replica.core;

import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.protocol.state.OldPages;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a replica's waits for memory count as an {@link Obstacle}. It waits for a
 * sweep of its old pages, or for a checkpoint that lets it truncate its log. Short waits
 * are normal under load.
 */
public final class MemoryWatch {

	private final long timeoutNanos;

	private final StallWatch sweepWaits = new StallWatch();

	private Obstacle awaited = Obstacle.NONE;

	private long waitedNanos;

	private long observedNanos;

	private long sweepProgress;

	MemoryWatch(long viewChangeTimeoutNanos) {
		this.timeoutNanos = viewChangeTimeoutNanos;
	}

	/**
	 * Record what the replica waits for now. A sweep that hangs counts before it is
	 * behind, because a few more entries would stop this replica too. A checkpoint counts
	 * once it would stop a primary, so that a backup in that state is not made one.
	 */
	public void observe(OldPages oldPages, boolean checkpointIsLate, long nowNanos) {
		// A longer gap is a pause of the process, which has paused the sweep too
		long nanos = Math.min(nowNanos - this.observedNanos, StallWatch.MIN_STALL_NANOS);
		this.observedNanos = nowNanos;
		boolean behind = oldPages.isBehind();
		if (behind) {
			this.sweepWaits.record(nanos, nowNanos);
		}
		boolean hangs = oldPages.isSweeping() && oldPages.progress() == this.sweepProgress;
		this.sweepProgress = oldPages.progress();
		this.awaited = (behind || hangs) ? Obstacle.SWEEP : checkpointIsLate ? Obstacle.CHECKPOINT : Obstacle.NONE;
		this.waitedNanos = (this.awaited != Obstacle.NONE) ? this.waitedNanos + nanos : 0;
	}

	/** Return the wait that has lasted for half a view-change timeout, if any. */
	public Obstacle obstacle() {
		return (this.waitedNanos > this.timeoutNanos / 2) ? this.awaited : Obstacle.NONE;
	}

	/** Return for how long the current wait has lasted if it has that cause, or 0. */
	public long blockedNanos(Obstacle cause) {
		return (this.awaited == cause) ? this.waitedNanos : 0;
	}

	/** Return the times in which a sweep was behind. */
	public StallWatch sweepWaits() {
		return this.sweepWaits;
	}

	public @Nullable Condition condition() {
		Obstacle reported = (obstacle() == Obstacle.NONE && this.sweepWaits.isSlow(this.observedNanos)) ? Obstacle.SWEEP
				: obstacle();
		return (reported != Obstacle.NONE) ? new Condition.AwaitingMemory(WriteLimit.Cause.of(reported)) : null;
	}

}
