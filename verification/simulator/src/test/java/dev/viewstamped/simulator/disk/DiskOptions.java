package dev.viewstamped.simulator.disk;

import java.util.SplittableRandom;

import dev.viewstamped.internal.storage.DurableOptions;

/**
 * The disk settings of a run in durable mode. Intervals are means, and 0 disables the
 * fault.
 *
 * @param meanNanos the mean duration of a storage task
 * @param options the size settings of each storage
 * @param powerLossNanos the interval between power failures, which stop all machines
 * @param lostDiskNanos the interval between disk losses
 * @param corruptionNanos the interval between sector corruptions
 * @param failureNanos the interval between disks failing or running out of space
 * @param passingFaultNanos the interval between read errors, and between hanging disks
 * @param everywhere whether all members are in durable mode, rather than every second one
 */
public record DiskOptions(long meanNanos, DurableOptions options, long powerLossNanos, long lostDiskNanos,
		long corruptionNanos, long failureNanos, long passingFaultNanos, boolean everywhere) {

	static final long MAX_QUOTA_BYTES = 1L << 30;

	private static final long MILLI = 1_000_000L;

	/**
	 * Return options without disk faults.
	 */
	public static DiskOptions quiet() {
		return new DiskOptions(MILLI, new DurableOptions(1 << 14, 1 << 12, 1 << 12, 1 << 20, 1 << 13,
				DurableOptions.NO_QUOTA, Long.MAX_VALUE), 0, 0, 0, 0, 0, true);
	}

	/**
	 * Return these options for members with odd IDs only. The latency is capped because
	 * members with slow disks would never catch up with the members in memory mode.
	 */
	public DiskOptions atEverySecondMember() {
		return new DiskOptions(Math.min(this.meanNanos, MILLI), this.options, this.powerLossNanos, this.lostDiskNanos,
				this.corruptionNanos, this.failureNanos, this.passingFaultNanos, false);
	}

	/**
	 * Return these options with a quota that bounds the files. The other sizes have the
	 * proportions of the production settings.
	 * @param segmentBytes the size of a segment, which must hold the largest entry
	 */
	public DiskOptions bounded(int segmentBytes, long quotaBytes) {
		DurableOptions sizes = new DurableOptions(segmentBytes, segmentBytes / 4, segmentBytes / 2,
				this.options.checkpointBytesPerSecond(), this.options.backlogBytes(), quotaBytes,
				this.options.loadLimitBytes());
		return new DiskOptions(this.meanNanos, sizes, this.powerLossNanos, this.lostDiskNanos, this.corruptionNanos,
				this.failureNanos, this.passingFaultNanos, this.everywhere);
	}

	boolean advancesCheckpoint() {
		return this.options.loadLimitBytes() != Long.MAX_VALUE;
	}

	boolean isBounded() {
		return this.options.quotaBytes() < MAX_QUOTA_BYTES;
	}

	/**
	 * Return random options with disk faults.
	 * @param random the source of randomness
	 * @param timeoutNanos the view-change timeout
	 */
	public static DiskOptions random(SplittableRandom random, long timeoutNanos) {
		long meanNanos = random.nextLong(50_000, random.nextInt(4) == 0 ? 30 * MILLI : 3 * MILLI);
		DurableOptions options = new DurableOptions(random.nextLong(600, 20_000), random.nextInt(300, 5000),
				random.nextLong(500, 10_000), 1 << 20, 1L << random.nextInt(12, 22), DurableOptions.NO_QUOTA,
				Long.MAX_VALUE);
		// In half of the runs, a restart applies the journal while it reads it
		long loadLimitBytes = (meanNanos % 2 == 0) ? 0 : Long.MAX_VALUE;
		return new DiskOptions(meanNanos, options.withLoadLimit(loadLimitBytes), interval(random, 2, timeoutNanos),
				interval(random, 3, timeoutNanos), interval(random, 2, timeoutNanos), interval(random, 3, timeoutNanos),
				interval(random, 2, timeoutNanos), true);
	}

	private static long interval(SplittableRandom random, int one, long timeoutNanos) {
		return (random.nextInt(one) == 0) ? random.nextLong(2 * timeoutNanos, 8 * timeoutNanos) : 0;
	}

}
