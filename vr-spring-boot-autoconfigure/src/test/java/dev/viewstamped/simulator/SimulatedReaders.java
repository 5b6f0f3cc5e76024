package dev.viewstamped.simulator;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.replica.port.Readers;
import dev.viewstamped.internal.protocol.replica.port.Time;

import org.jspecify.annotations.Nullable;

/**
 * Threads in the process of a replica that read the state beside its loop.
 */
final class SimulatedReaders implements Readers {

	private final Time time;

	private @Nullable ReadableState open;

	private boolean waiting;

	SimulatedReaders(Time time) {
		this.time = time;
	}

	/**
	 * Look for a state, as any thread may at any time.
	 * @param consistency how fresh the state must be
	 * @param afterOpNumber op-number that must have been executed, 0 for none
	 * @return the state; {@code null} if the replica has to be asked
	 */
	@Nullable ReadableState find(Consistency consistency, long afterOpNumber) {
		ReadableState found = this.open;
		this.waiting |= found == null;
		return (found != null && found.serves(consistency, afterOpNumber, this.time)) ? found : null;
	}

	@Override
	public boolean areWaiting() {
		return this.waiting;
	}

	@Override
	public void open(ReadableState state) {
		this.open = state;
		this.waiting = false;
	}

	@Override
	public void close() {
		this.open = null;
	}

}
