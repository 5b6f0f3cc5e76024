package dev.viewstamped.internal.feature.event;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Lightweight wake-up signal for a single waiting thread. Raising it costs only a
 * volatile read if no thread is waiting.
 */
final class Signal {

	private volatile @Nullable Thread waiting;

	void raise() {
		Thread thread = this.waiting;
		if (thread != null) {
			this.waiting = null;
			LockSupport.unpark(thread);
		}
	}

	/**
	 * Wait for the signal, unless work is already pending. May return spuriously.
	 * @param due whether work is pending; checked after the thread registers as waiting,
	 * so that no signal is lost
	 * @param nanos the maximum time to wait, or {@link Long#MAX_VALUE} for no limit
	 */
	void await(BooleanSupplier due, long nanos) {
		this.waiting = Thread.currentThread();
		if (!due.getAsBoolean()) {
			if (nanos == Long.MAX_VALUE) {
				LockSupport.park(this);
			}
			else {
				LockSupport.parkNanos(this, nanos);
			}
		}
		this.waiting = null;
	}

}
