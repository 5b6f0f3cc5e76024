package dev.viewstamped.internal.protocol.replica.options;

/**
 * The intervals and timeouts of a replica.
 *
 * @param heartbeatIntervalNanos how often a primary with nothing else to send sends a
 * heartbeat
 * @param viewChangeTimeoutNanos how long the primary may be silent before it is suspected
 * @param leases whether the primary serves lease reads and backups grant it leases
 */
public record ReplicaTiming(long heartbeatIntervalNanos, long viewChangeTimeoutNanos, boolean leases) {

	/**
	 * Return the lease duration. It is short enough to expire before the backups leave
	 * the view of a silent primary, so the view change does not wait for it.
	 * @return the duration in nanoseconds, or 0 if leases are disabled
	 */
	public long leaseNanos() {
		return this.leases ? this.viewChangeTimeoutNanos / 2 : 0;
	}

	/**
	 * Return how often a steady group exchanges heartbeats: four times per view-change
	 * timeout, but more often than a clock reading expires, which takes three heartbeat
	 * intervals. Leases are renewed with each heartbeat, so they keep the normal
	 * interval.
	 */
	public long idleIntervalNanos() {
		long longest = Math.min(this.viewChangeTimeoutNanos / 4, this.heartbeatIntervalNanos * 5 / 2);
		return this.leases ? this.heartbeatIntervalNanos : Math.max(this.heartbeatIntervalNanos, longest);
	}

}
