package dev.viewstamped.benchmark.run;

/**
 * Where the load generator runs.
 */
enum Place {

	/** In a separate process. */
	LOAD,

	/** In all replicas, with the lanes spread over them. */
	REPLICAS,

	/** In the primary. */
	PRIMARY,

	/** In one backup. */
	BACKUP

}
