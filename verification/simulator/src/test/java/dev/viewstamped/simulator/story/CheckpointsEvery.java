package dev.viewstamped.simulator.story;

import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;

/**
 * Builds the checkpoint options of a story. By default, the log is truncated as early as
 * possible and has no bound, and the state counts as small.
 */
public final class CheckpointsEvery {

	private final int intervalOps;

	private long intervalBytes = Long.MAX_VALUE;

	private int retainedEntries;

	private long retainedBytes;

	private long maxLogBytes = Long.MAX_VALUE;

	private int pageBytes = 1 << 16;

	private long smallStateBytes = Long.MAX_VALUE;

	private long comparisonNanos = Long.MAX_VALUE;

	private long purgeNanos = Long.MAX_VALUE;

	private CheckpointsEvery(int intervalOps) {
		this.intervalOps = intervalOps;
	}

	public static CheckpointsEvery ops(int intervalOps) {
		return new CheckpointsEvery(intervalOps);
	}

	public CheckpointsEvery orBytes(long bytes) {
		this.intervalBytes = bytes;
		return this;
	}

	/** Retain log entries beyond the minimum. */
	public CheckpointsEvery retaining(int entries) {
		this.retainedEntries = entries;
		this.retainedBytes = 1 << 20;
		return this;
	}

	public CheckpointsEvery maxLogBytes(long bytes) {
		this.maxLogBytes = bytes;
		return this;
	}

	/** Transfer checkpoints in many small messages. */
	public CheckpointsEvery inSmallMessages() {
		return pageBytes(200);
	}

	CheckpointsEvery pageBytes(int bytes) {
		this.pageBytes = bytes;
		return this;
	}

	/** Let the state count as too large to hash at every interval. */
	public CheckpointsEvery largeState(long comparisonPeriodNanos) {
		this.smallStateBytes = 0;
		this.comparisonNanos = comparisonPeriodNanos;
		return this;
	}

	public CheckpointsEvery purging(long periodNanos) {
		this.purgeNanos = periodNanos;
		return this;
	}

	public CheckpointOptions options() {
		return new CheckpointOptions(this.intervalOps, this.intervalBytes, 0, this.retainedEntries, this.retainedBytes,
				this.maxLogBytes, this.pageBytes, this.smallStateBytes, this.comparisonNanos, this.purgeNanos);
	}

}
