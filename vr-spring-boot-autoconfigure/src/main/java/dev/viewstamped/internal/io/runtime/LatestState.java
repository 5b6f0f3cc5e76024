package dev.viewstamped.internal.io.runtime;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.replica.port.Readers;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * Hands the latest published state from the event loop to the threads that answer
 * queries. Written by the loop, and read by any thread.
 */
final class LatestState implements Readers {

	private final Time time;

	private volatile @Nullable ReadableState open;

	/** Whether someone has found nothing open. */
	private volatile boolean wanted;

	LatestState(Time time) {
		this.time = time;
	}

	/**
	 * The state for a query on the calling thread, if there is one now.
	 * @param consistency how fresh the state must be
	 * @param afterOpNumber op-number that must have been executed, 0 for none
	 * @return the state; {@code null} if the replica has to be asked
	 */
	@Nullable ReadableState find(Consistency consistency, long afterOpNumber) {
		ReadableState found = this.open;
		if (found == null) {
			if (!this.wanted) {
				this.wanted = true;
			}
			return null;
		}
		return found.serves(consistency, afterOpNumber, this.time) ? found : null;
	}

	@Override
	public boolean areWaiting() {
		return this.wanted;
	}

	@Override
	public void open(ReadableState state) {
		this.open = state;
		this.wanted = false;
	}

	@Override
	public void close() {
		this.open = null;
	}

}
