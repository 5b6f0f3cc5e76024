package dev.viewstamped.internal.group;

import dev.viewstamped.internal.protocol.state.StateMachine;

/**
 * The difference between the wall clock and the time that handlers see. Only tests shift
 * the time. It never affects the clocks of the protocol or of leases.
 */
public interface TimeShift {

	/** No shift: handlers see the timestamps of the log entries unchanged. */
	TimeShift NONE = new TimeShift() {
	};

	/**
	 * Return the state machine that the replica calls.
	 * @param service the service of the group
	 * @return a state machine that passes the shifted time to the service
	 */
	default StateMachine applyTo(StateMachine service) {
		return service;
	}

	/**
	 * Return the time that a command would see now.
	 * @param wallClockNanos the wall clock, in nanoseconds since the Unix epoch
	 * @return the time in nanoseconds since the Unix epoch
	 */
	default long shift(long wallClockNanos) {
		return wallClockNanos;
	}

	/**
	 * Return whether a test has moved the replicated time away from the wall clock.
	 */
	default boolean isMoved() {
		return false;
	}

}
