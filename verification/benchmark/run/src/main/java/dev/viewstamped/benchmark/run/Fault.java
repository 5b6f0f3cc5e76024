package dev.viewstamped.benchmark.run;

/**
 * The fault injected into the primary during a measurement.
 */
enum Fault {

	/** No fault. */
	NONE,

	/** The primary is killed without warning. */
	KILL,

	/** The primary is suspended, and its connections stay open. */
	FREEZE,

	/** The primary is asked to shut down gracefully. */
	TERMINATE

}
