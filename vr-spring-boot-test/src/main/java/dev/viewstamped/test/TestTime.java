package dev.viewstamped.test;

import java.time.Clock;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

import dev.viewstamped.internal.group.TimeShift;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.runtime.SystemTime;

/**
 * The time that the handlers of a test see, shared by all members of its group. It runs
 * with the wall clock at an offset, or is paused while a {@link VrTestClock} advances.
 * Log entries keep their real timestamps, so the protocol notices nothing, and the time
 * can be set back between tests. All times are in nanoseconds since the Unix epoch.
 */
final class TestTime implements TimeShift {

	private final Time wallClock = new SystemTime(Clock.systemUTC());

	/**
	 * The history of the offset between test time and real time. Each offset applies to
	 * the log entries whose real timestamp is at or after its key.
	 */
	private final NavigableMap<Long, Long> entryOffsets = new TreeMap<>();

	private long offsetNanos;

	/** The test time of the latest command, or the time of a later {@link #pauseAt}. */
	private long latestNanos;

	private boolean paused;

	private boolean moved;

	@Override
	public StateMachine applyTo(StateMachine service) {
		return new TestStateMachine(service, this);
	}

	@Override
	public synchronized long shift(long wallClockNanos) {
		return this.paused ? this.latestNanos : Math.max(this.latestNanos, wallClockNanos + this.offsetNanos);
	}

	@Override
	public synchronized boolean isMoved() {
		return this.moved;
	}

	long nowNanos() {
		return shift(this.wallClock.wallClockNanos());
	}

	/**
	 * Assign a time to the command whose entry will have the given timestamp.
	 */
	synchronized long assign(long timestampNanos) {
		if (!this.moved) {
			this.latestNanos = timestampNanos;
			return timestampNanos;
		}
		this.latestNanos = Math.max(this.latestNanos + 1, shift(timestampNanos));
		if (offsetOf(timestampNanos) != this.latestNanos - timestampNanos) {
			this.entryOffsets.put(timestampNanos, this.latestNanos - timestampNanos);
		}
		return this.latestNanos;
	}

	/**
	 * Return the test time of the log entry with the given real timestamp. A backup may
	 * apply the entry long after the test time has moved on.
	 */
	synchronized long ofEntry(long timestampNanos) {
		// A log entry that is not a command has no offset of its own, so the sum could
		// run ahead of a paused test time. Cap it
		return this.moved ? Math.min(timestampNanos + offsetOf(timestampNanos), this.latestNanos) : timestampNanos;
	}

	private long offsetOf(long timestampNanos) {
		Map.Entry<Long, Long> offset = this.entryOffsets.floorEntry(timestampNanos);
		return (offset != null) ? offset.getValue() : 0;
	}

	/**
	 * Pause the test time, first advancing it to the given time if that is later. Each
	 * command still adds a nanosecond.
	 */
	synchronized void pauseAt(long nanos) {
		this.latestNanos = Math.max(nanos, nowNanos());
		this.paused = true;
		this.moved = true;
	}

	synchronized void resume() {
		this.offsetNanos = nowNanos() - this.wallClock.wallClockNanos();
		this.paused = false;
	}

	/**
	 * Reset the test time to the wall clock. The caller must then clear the replicated
	 * state, which may contain times in the future.
	 */
	synchronized void reset() {
		this.entryOffsets.clear();
		this.offsetNanos = 0;
		this.latestNanos = 0;
		this.moved = false;
	}

}
