package dev.viewstamped.internal.protocol.replica.options;

/**
 * Settings for checkpoints (§5.1), log retention and page transfer. The log is divided
 * into intervals, at whose ends checkpoints may be taken. The interval settings should be
 * the same on all members, because only checkpoints at the same op-number can be compared
 * to detect divergence.
 *
 * @param intervalOps the number of entries after which an interval ends (O in the paper)
 * @param intervalBytes the number of command bytes after which an interval ends early
 * @param intervalNanos the minimum replicated time of an interval
 * @param retainedEntries the number of entries to retain beyond the last complete
 * interval
 * @param retainedBytes the maximum memory for those extra entries
 * @param maxLogBytes the maximum memory for the whole log. At the limit, commands wait
 * while a checkpoint is being taken. A witness that keeps only the log drops committed
 * entries at this limit.
 * @param maxPageBytes the maximum number of page bytes in one message
 * @param smallStateBytes the size up to which a state gets a checkpoint after each
 * interval
 * @param comparisonNanos the period in which members compare their digests at least once
 * @param purgeNanos the period in which obsolete data is purged from the files. What is
 * removed is gone after at most {@link #PURGES_TO_ERASE} periods
 */
public record CheckpointOptions(int intervalOps, long intervalBytes, long intervalNanos, int retainedEntries,
		long retainedBytes, long maxLogBytes, int maxPageBytes, long smallStateBytes, long comparisonNanos,
		long purgeNanos) {

	/**
	 * Erasing takes three purges. One more allows for their duration, and for a purge
	 * that a restart or a state transfer makes a replica miss.
	 */
	public static final int PURGES_TO_ERASE = 4;

	private static final int CHECKS_PER_PURGE = 16;

	private static final long MAX_CHECK_NANOS = 60_000_000_000L;

	/**
	 * Create settings without purges.
	 */
	public CheckpointOptions(int intervalOps, long intervalBytes, long intervalNanos, int retainedEntries,
			long retainedBytes, long maxLogBytes, int maxPageBytes, long smallStateBytes, long comparisonNanos) {
		this(intervalOps, intervalBytes, intervalNanos, retainedEntries, retainedBytes, maxLogBytes, maxPageBytes,
				smallStateBytes, comparisonNanos, Long.MAX_VALUE);
	}

	/**
	 * Return how often the primary looks for obsolete data in the state. That is often
	 * enough for a process that runs much shorter than a period.
	 */
	public long purgeCheckNanos() {
		return Math.min(this.purgeNanos / CHECKS_PER_PURGE, MAX_CHECK_NANOS);
	}

}
