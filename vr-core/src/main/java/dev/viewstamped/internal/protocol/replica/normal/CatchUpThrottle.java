package dev.viewstamped.internal.protocol.replica.normal;

/**
 * Limits the rate of large commands while a member needs a checkpoint to catch up. Not in
 * the paper. Such commands could grow the log faster than the member can fetch it, even
 * with {@link CatchUpPacing}.
 * <p>
 * Small commands are never throttled, and the allowance is renewed periodically, so a
 * member that never catches up cannot stop the group.
 */
final class CatchUpThrottle {

	private final long allowanceBytes;

	private final long periodNanos;

	private long usedBytes;

	private long periodStartNanos;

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
