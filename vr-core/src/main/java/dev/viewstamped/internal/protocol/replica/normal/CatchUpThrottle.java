package dev.viewstamped.internal.protocol.replica.normal;

/**
 * Limits the rate of large commands while a member needs a checkpoint to catch up. Not in
 * the paper. The source of the checkpoint retains every page that is overwritten during
 * the transfer, and the member also needs the log after the checkpoint. Without
 * throttling, large commands would double the state on the heap and outrun every
 * transfer.
 * <p>
 * Small commands are never throttled, and the allowance is renewed periodically, so a
 * member that never catches up cannot stop the group.
 */
final class CatchUpThrottle {

	private final long allowanceBytes;

	private final long periodNanos;

	private long usedBytes;

	private long periodStartNanos;

	/**
	 * Create a throttle.
	 * @param allowanceBytes bytes of large commands that are admitted in one period
	 * @param periodNanos the length of a period
	 */
	CatchUpThrottle(long allowanceBytes, long periodNanos) {
		this.allowanceBytes = allowanceBytes;
		this.periodNanos = periodNanos;
	}

	/**
	 * Decide whether a large command may be executed now, and count it if so.
	 * @param catchingUp whether a member currently needs a checkpoint
	 */
	boolean admits(int commandBytes, boolean catchingUp, long nowNanos) {
		if (!catchingUp) {
			this.usedBytes = 0;
			return true;
		}
		if (this.usedBytes == 0 || nowNanos - this.periodStartNanos >= this.periodNanos) {
			this.usedBytes = 0;
			this.periodStartNanos = nowNanos;
		}
		if (this.usedBytes >= this.allowanceBytes) {
			return false;
		}
		this.usedBytes += commandBytes;
		return true;
	}

}
