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
 */
public record DurableOptions(long segmentBytes, int batchBytes, long checkpointBytes, long checkpointBytesPerSecond,
		long backlogBytes) {

	public DurableOptions {
		if (segmentBytes < 1 || batchBytes < 1 || checkpointBytes < 1 || checkpointBytesPerSecond < 1
				|| backlogBytes < 1) {
			throw new IllegalArgumentException("All sizes must be positive");
		}
	}

	public static DurableOptions defaults() {
		return new DurableOptions(16L << 20, 4 << 20, 8L << 20, 64L << 20, 256L << 20);
	}

	/**
	 * Return the options for a witness. Its checkpoints hold no state and are cheap, so
	 * they are written more often. That keeps the journal short, so that the log entries
	 * that a restart loads fit into the witness's small heap.
	 */
	public static DurableOptions withoutState() {
		DurableOptions defaults = defaults();
		return new DurableOptions(defaults.segmentBytes, defaults.batchBytes, 2L << 20,
				defaults.checkpointBytesPerSecond, defaults.backlogBytes);
	}

	/**
	 * Return these options with a backlog of at most the given size.
	 */
	public DurableOptions withBacklogAtMost(long bytes) {
		return new DurableOptions(this.segmentBytes, this.batchBytes, this.checkpointBytes,
				this.checkpointBytesPerSecond, Math.min(this.backlogBytes, bytes));
	}

}
