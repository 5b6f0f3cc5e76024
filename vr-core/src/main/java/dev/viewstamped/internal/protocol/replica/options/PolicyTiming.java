package dev.viewstamped.internal.protocol.replica.options;

/**
 * The fixed times of discovery and forced recovery, each kind in ascending order.
 * {@code PolicyTimingTests} says which of them must exceed which, and why.
 */
public final class PolicyTiming {

	private static final long SECOND = 1_000_000_000L;

	/** The interval between lookups at a process that has no state or is stopping. */
	public static final long SEARCH_INTERVAL_NANOS = SECOND / 2;

	/** The lookup interval once a replica has state and only watches for other groups. */
	public static final long WATCH_INTERVAL_NANOS = 2 * SECOND;

	public static final long MIN_PROBE_TIMEOUT_NANOS = 2 * SECOND;

	/** How long the addresses and the founders must stay the same to form a group. */
	public static final long STABLE_NANOS = 3 * SECOND;

	/** How long discovery leaves a problem to the replication protocol before acting. */
	public static final long PATIENCE_NANOS = 5 * SECOND;

	/** How long a replica repeats a peer's lifecycle stage. A stop never expires. */
	public static final long STAGE_NANOS = 5 * SECOND;

	/**
	 * How long a suspended replica delays its shutdown. It sends no pings, so the other
	 * instances need this time to learn of the shutdown from their probes.
	 */
	public static final long SUSPENDED_DRAIN_NANOS = 8 * SECOND;

	/** How long after a stop was announced a report may still predate it. */
	public static final long REPORT_AGE_NANOS = 10 * SECOND;

	/** The time that a process gets to exit after its drain. */
	public static final long EXIT_NANOS = 10 * SECOND;

	/** How long the other group must be silent before a replica that yielded resumes. */
	public static final long RESUME_NANOS = 60 * SECOND;

	/** How long a directory waits beside a younger group's quorum before it is fenced. */
	public static final long STANDOFF_NANOS = 3600 * SECOND;

	/** How many view-change timeouts a survivor waits for votes. */
	public static final int ELECTION_TIMEOUTS = 2;

	/**
	 * How many view-change timeouts without a quorum precede an automatic recovery. By
	 * then, every read lease of the old group has expired.
	 */
	public static final int AUTOMATIC_AFTER_TIMEOUTS = 3;

	/**
	 * How many view-change timeouts a replica without state tries normal recovery before
	 * it consents to an automatic forced recovery.
	 */
	public static final int CONSENT_AFTER_TIMEOUTS = 3;

	private PolicyTiming() {
	}

}
