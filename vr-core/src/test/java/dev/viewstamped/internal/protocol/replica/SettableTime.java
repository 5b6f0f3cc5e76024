package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.replica.port.Time;

/**
 * A {@link Time} that the test sets manually.
 */
public class SettableTime implements Time {

	public volatile long nanos;

	@Override
	public long monotonicNanos() {
		return this.nanos;
	}

	@Override
	public long wallClockNanos() {
		return this.nanos;
	}

}
