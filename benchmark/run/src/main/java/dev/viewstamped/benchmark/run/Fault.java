package dev.viewstamped.benchmark.run;

/**
 * What happens to the primary during a measurement.
 */
enum Fault {

	/** Nothing. */
	NONE,

	/** It is killed, and says nothing any more. */
	KILL,

	/** It stands still, while its links stay as they are. */
	FREEZE,

	/** It is asked to end. */
	TERMINATE

}
