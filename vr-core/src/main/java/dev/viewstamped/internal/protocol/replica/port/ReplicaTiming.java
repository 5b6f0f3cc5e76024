package dev.viewstamped.internal.protocol.replica.port;

/**
 * The intervals and timeouts of a replica.
 *
 * @param heartbeatIntervalNanos how often an idle primary sends a heartbeat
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

}
