package dev.viewstamped.simulator;

/**
 * The failure of a run. The message describes what failed and when, how to reproduce it,
 * and the preceding events.
 */
@SuppressWarnings("serial")
public final class SimulationFailure extends AssertionError {

	private final Throwable reason;

	SimulationFailure(SimulatorOptions options, EventLog log, SimulatedTime time, Throwable reason) {
		this(options.seed(), "-Psimulate", options, log, time, reason);
	}

	/**
	 * Create a failure.
	 * @param profile the arguments of Maven that select this kind of run
	 */
	public SimulationFailure(long seed, String profile, Object options, EventLog log, SimulatedTime time,
			Throwable reason) {
		super(String.format("""
				Seed %d, step %d, %.6f s: %s
				To see all events of a random run: %s -Dseed=%d
				%s
				Last events:
				%s""", seed, log.steps(), time.nowNanos() / 1e9, reason, profile, seed, options, log.text()), reason);
		this.reason = reason;
	}

	Throwable reason() {
		return this.reason;
	}

}
