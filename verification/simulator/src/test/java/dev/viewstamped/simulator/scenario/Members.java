package dev.viewstamped.simulator.scenario;

/**
 * The names of the members in the scenarios.
 */
public final class Members {

	/** Primary of view 0. */
	public static final int A = 0;

	/** Primary of view 1. */
	public static final int B = 1;

	/** Primary of view 2. */
	public static final int C = 2;

	public static final int D = 3;

	public static final int E = 4;

	private Members() {
	}

}
