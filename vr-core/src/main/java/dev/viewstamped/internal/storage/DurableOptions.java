package dev.viewstamped.internal.storage;

/**
 * Size limits of a durable storage.
 *
 * @param segmentBytes the size of a journal segment, unless a single write needs more
 * @param batchBytes the maximum number of bytes per journal fsync, unless a single call
 * needs more
 * @param checkpointBytes the journal growth after which a checkpoint is written to disk,
 * or half the size of the state if that is larger
 * @param checkpointBytesPerSecond the rate limit for writing checkpoint files, which
 * leaves disk bandwidth for the journal
 * @param backlogBytes the size of the entries that may wait for the disk. Beyond it they
 * are dropped, and the whole state is written instead
 * @param quotaBytes the state quota of the replica, from which the bound of its files
 * follows
 * @param loadLimitBytes the size of a checkpoint and its journal beyond which loading
 * applies the committed entries, instead of keeping them for the log
 */
public record DurableOptions(long segmentBytes, int batchBytes, long checkpointBytes, long checkpointBytesPerSecond,
		long backlogBytes, long quotaBytes, long loadLimitBytes) {

	/** A quota that no volume reaches, and that cannot overflow the bound. */
	public static final long NO_QUOTA = 1L << 56;

	private static final double BOUND_PER_STATE = 3.5;

	/** Two checkpoints, and the journal between them. */
	private static final double MIN_VOLUME_PER_STATE = 2.5;

	private static final int BOUND_SEGMENTS = 4;

	public DurableOptions {
		if (segmentBytes < 1 || batchBytes < 1 || checkpointBytes < 1 || checkpointBytesPerSecond < 1
				|| backlogBytes < 1 || quotaBytes < 1) {
			throw new IllegalArgumentException("All sizes must be positive");
		}
	}

	public static DurableOptions defaults() {
		return new DurableOptions(16L << 20, 4 << 20, 8L << 20, 64L << 20, 256L << 20, NO_QUOTA, Long.MAX_VALUE);
	}

	/**
	 * Return the options for a witness. Its checkpoints hold no state and are cheap, so
	 * they are written more often. That keeps the journal short, so that the log entries
	 * that a restart loads fit into the witness's small heap.
	 */
	public static DurableOptions withoutState() {
		DurableOptions defaults = defaults();
		return new DurableOptions(defaults.segmentBytes, defaults.batchBytes, 2L << 20,
				defaults.checkpointBytesPerSecond, defaults.backlogBytes, NO_QUOTA, Long.MAX_VALUE);
	}

	/**
	 * Return these options with a backlog of at most the given size.
	 */
	public DurableOptions withBacklogAtMost(long bytes) {
		return new DurableOptions(this.segmentBytes, this.batchBytes, this.checkpointBytes,
				this.checkpointBytesPerSecond, Math.min(this.backlogBytes, bytes), this.quotaBytes,
				this.loadLimitBytes);
	}

	public DurableOptions withQuota(long bytes) {
		return new DurableOptions(this.segmentBytes, this.batchBytes, this.checkpointBytes,
				this.checkpointBytesPerSecond, this.backlogBytes, Math.min(bytes, NO_QUOTA), this.loadLimitBytes);
	}

	public DurableOptions withLoadLimit(long bytes) {
		return new DurableOptions(this.segmentBytes, this.batchBytes, this.checkpointBytes,
				this.checkpointBytesPerSecond, this.backlogBytes, this.quotaBytes, bytes);
	}

	/**
	 * Return the most space that the journal and the checkpoints take.
	 * @param stateBytes the size of the stored state, which may exceed the quota
	 */
	public long boundBytes(long stateBytes) {
		return (long) (BOUND_PER_STATE * Math.max(this.quotaBytes, stateBytes)) + BOUND_SEGMENTS * this.segmentBytes;
	}

	/**
	 * Return whether a volume is smaller than the bound that follows from the quota.
	 */
	public boolean outgrows(long volumeBytes) {
		return this.quotaBytes != NO_QUOTA && boundBytes(0) > volumeBytes;
	}

	/**
	 * Return the largest quota whose bound fits into a volume. The result is at least a
	 * sixteenth of a segment, so that a replica on a tiny volume still accepts commands.
	 */
	public long quotaWithin(long volumeBytes) {
		return Math.max(this.segmentBytes / 16,
				(long) ((volumeBytes - BOUND_SEGMENTS * this.segmentBytes) / BOUND_PER_STATE));
	}

	/**
	 * Return the size of the smallest volume on which a replica can keep a given state.
	 */
	long minVolumeBytes(long stateBytes) {
		return (long) (MIN_VOLUME_PER_STATE * stateBytes) + 2 * this.segmentBytes;
	}

}
