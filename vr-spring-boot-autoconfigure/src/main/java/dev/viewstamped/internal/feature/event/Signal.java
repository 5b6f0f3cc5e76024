package dev.viewstamped.internal.feature.event;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Lightweight wake-up signal for a single waiting thread, which costs only a volatile
 * read to raise when nobody waits.
 */
final class Signal {

	private volatile @Nullable Thread waiting;

	/**
	 * Wake the thread that waits, if one does.
	 */
	void raise() {
		Thread thread = this.waiting;
		if (thread != null) {
			this.waiting = null;
			LockSupport.unpark(thread);
		}
	}

	/**
	 * Wait until somebody signals, unless there is something to do already. May return
	 * for no reason.
	 * @param due whether there is; looked at after signals begin to count
	 * @param nanos how long to wait at most
	 */
	void await(BooleanSupplier due, long nanos) {
		this.waiting = Thread.currentThread();
		if (!due.getAsBoolean()) {
			LockSupport.parkNanos(this, nanos);
		}
		this.waiting = null;
	}

}
