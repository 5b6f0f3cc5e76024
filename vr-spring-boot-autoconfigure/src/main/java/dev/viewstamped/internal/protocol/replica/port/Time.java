package dev.viewstamped.internal.protocol.replica.port;

/**
 * Port to the clocks of the machine.
 */
public interface Time {

	/**
	 * A clock that never goes back, for time-outs.
	 * @return nanoseconds of an arbitrary origin
	 */
	long monotonicNanos();

	/**
	 * When the input at hand was taken, for what happens so often that reading the clock
	 * would cost a good part of it. Belongs to the thread that hands inputs over.
	 * @return nanoseconds of the monotonic clock, no earlier than the input came
	 */
	default long inputNanos() {
		return monotonicNanos();
	}

	/**
	 * The wall clock, from which the primary predicts time (§4.4). It may go back.
	 * @return nanoseconds of the Unix epoch
	 */
	long wallClockNanos();

}
