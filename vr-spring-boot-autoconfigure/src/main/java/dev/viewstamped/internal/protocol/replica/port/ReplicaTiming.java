package dev.viewstamped.internal.protocol.replica.port;

/**
 * Intervals and time-outs of a replica.
 *
 * @param heartbeatIntervalNanos how often an idle primary says that it lives
 * @param viewChangeTimeoutNanos silence of the primary after which it is suspected
 * @param leases whether the primary answers reads on a lease, and backups grant it one
 */
public record ReplicaTiming(long heartbeatIntervalNanos, long viewChangeTimeoutNanos, boolean leases) {

	/**
	 * How long a lease is: short enough to have ended when the silence of a primary makes
	 * its backups leave its view, so that nobody waits for it.
	 * @return nanoseconds; 0 without leases
	 */
	public long leaseNanos() {
		return this.leases ? this.viewChangeTimeoutNanos / 2 : 0;
	}

}
