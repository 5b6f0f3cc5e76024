package dev.viewstamped.internal.protocol.replica.port;

/**
 * Port to the clocks of the machine.
 */
public interface Time {

	/**
	 * Read the monotonic clock, which is used for timeouts.
	 * @return nanoseconds since an arbitrary origin
	 */
	long monotonicNanos();

	/**
	 * Return the cached time at which the event loop picked up its current input, such as
	 * a message. Use this on hot paths, where reading the clock would be a significant
	 * cost. Only the thread that delivers the inputs may call it.
	 * @return the monotonic time in nanoseconds, no earlier than the arrival of the input
	 */
	default long inputNanos() {
		return monotonicNanos();
	}

	/**
	 * Read the wall clock, from which the primary derives the timestamps of log entries
	 * (§4.4). It may go backwards.
	 * @return nanoseconds since the Unix epoch
	 */
	long wallClockNanos();

}
