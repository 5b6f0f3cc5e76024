package dev.viewstamped.internal.io.runtime;

import dev.viewstamped.internal.protocol.replica.port.Time;

/**
 * Clock of an event loop, which caches the monotonic time once per event to save clock
 * reads. A loop that stands still after it has looked is, to others, one whose messages
 * travel longer.
 */
final class LoopTime implements Time {

	private final Time clocks;

	/** Confined to the loop's thread. */
	private long inputNanos;

	LoopTime(Time clocks) {
		this.clocks = clocks;
		this.inputNanos = clocks.monotonicNanos();
	}

	/**
	 * Read the clock for the next input, which must be there already: what a member
	 * grants for a time begins no earlier than it was asked for.
	 * @return nanoseconds of the monotonic clock
	 */
	long look() {
		this.inputNanos = this.clocks.monotonicNanos();
		return this.inputNanos;
	}

	@Override
	public long inputNanos() {
		return this.inputNanos;
	}

	@Override
	public long monotonicNanos() {
		return this.clocks.monotonicNanos();
	}

	@Override
	public long wallClockNanos() {
		return this.clocks.wallClockNanos();
	}

}
