package dev.viewstamped.benchmark.run;

/**
 * A quantity that the benchmark records for each turn.
 */
enum Metric {

	/** Operations per second. */
	THROUGHPUT("ops/s"),

	/** The CPU time of one command. */
	COST("CPU us per command"),

	/** The median latency. */
	P50("p50 us"),

	/** The 99th percentile of the latency. */
	P99("p99 us"),

	/** The 99.9th percentile of the latency. */
	P999("p99.9 us"),

	/** The CPU time of all replicas. */
	REPLICA_CPU("replica CPU ms/1,000"),

	/** The CPU time of the load generator. */
	GENERATOR_CPU("generator CPU ms/1,000"),

	/** The cores that nothing used. */
	IDLE_CORES("idle cores"),

	/** The operations in the slowest second. */
	SLOWEST_SECOND("slowest second"),

	/** The CPU that the waiting clusters used. */
	IDLE_CPU("idle clusters % of a core"),

	/** The CPU that one replica uses without load. */
	MILLICORES("millicores per replica"),

	/** The context switches of one replica without load. */
	WAKE_UPS("wake-ups/s per replica"),

	/** The CPU that all processes of a system use without load. */
	SYSTEM_MILLICORES("idle millicores"),

	/** The CPU that all processes of a system use under a light load. */
	LOADED_MILLICORES("millicores"),

	/** The time that a new replica needs for the state. */
	SYNCHRONIZATION("s for the state"),

	/** The context switches of all processes of a system without load. */
	SYSTEM_WAKE_UPS("idle wake-ups/s"),

	/** The resident memory of all processes of a system. */
	RESIDENT("resident MB"),

	/** The heap of one instance after a full collection. */
	LIVE_HEAP("live heap MB per instance"),

	/** The time from a fault to the end of the longest gap. */
	RECOVERY("fault to end of the gap ms"),

	/** The longest time without an acknowledgement. */
	GAP("longest gap ms"),

	/** The latency of the slowest request. */
	LONGEST("longest request ms"),

	/** The longest sync of a plain loop beside the turn. */
	LONGEST_SYNC("longest plain sync ms"),

	/**
	 * The share of the calls that neither succeeded nor were refused.
	 */
	UNKNOWN("unknown outcomes %"),

	/** The view changes during a turn. */
	VIEW_CHANGES("view changes"),

	/** The operations that failed. */
	ERRORS("errors"),

	/** The wrong or missing results. */
	WRONG("wrong");

	private final String heading;

	Metric(String heading) {
		this.heading = heading;
	}

	String heading() {
		return this.heading;
	}

	/**
	 * Return whether this metric counts failures, whose sum must be 0.
	 */
	boolean countsFailures() {
		return this == ERRORS || this == WRONG;
	}

}
