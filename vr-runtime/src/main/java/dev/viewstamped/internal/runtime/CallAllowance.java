package dev.viewstamped.internal.runtime;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

import dev.viewstamped.internal.protocol.model.HeapSize;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the heap that the calls of one process take from their submission to their
 * completion, for all groups together. Each call must leave room for several more of its
 * size, so that a flood does not keep out smaller calls, such as lock renewals.
 * Thread-safe.
 */
public final class CallAllowance {

	/** The objects that track one call. */
	private static final int CALL_BYTES = 512;

	private static final int SPARE_CALLS = 16;

	private static final int MAX_SPARE_DIVISOR = 4;

	private final long maxBytes;

	private final AtomicLong usedBytes = new AtomicLong();

	private final int maxCalls;

	private final AtomicInteger calls = new AtomicInteger();

	/** Orders the callers that wait for room. Its holder is the next to get some. */
	private final ReentrantLock turn = new ReentrantLock(true);

	private volatile @Nullable Thread next;

	/**
	 * Create an allowance.
	 * @param maxCalls how many calls a session's queue holds
	 */
	public CallAllowance(long maxBytes, int maxCalls) {
		this.maxBytes = maxBytes;
		this.maxCalls = maxCalls;
	}

	/**
	 * Count the call of a thread that can wait, as soon as there is room for it.
	 * @return whether that was in time. An interrupt ends the wait, and is kept
	 */
	boolean acquire(int payloadBytes, long deadlineNanos, Time time) {
		if (!this.turn.isLocked() && tryAcquireWithinQueue(payloadBytes)) {
			return true;
		}
		try {
			if (!this.turn.tryLock(deadlineNanos - time.monotonicNanos(), TimeUnit.NANOSECONDS)) {
				return false;
			}
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			return false;
		}
		try {
			this.next = Thread.currentThread();
			while (!tryAcquireWithinQueue(payloadBytes)) {
				long remainingNanos = deadlineNanos - time.monotonicNanos();
				if (remainingNanos <= 0 || Thread.currentThread().isInterrupted()) {
					return false;
				}
				LockSupport.parkNanos(remainingNanos);
			}
			return true;
		}
		finally {
			this.next = null;
			this.turn.unlock();
		}
	}

	/** Leave a quarter of the queue to racing threads and to callers that cannot wait. */
	private boolean tryAcquireWithinQueue(int payloadBytes) {
		return this.calls.get() < this.maxCalls - this.maxCalls / MAX_SPARE_DIVISOR && tryAcquire(payloadBytes, false);
	}

	/**
	 * Count a call, unless there is no room for it.
	 * @param unblocking whether other calls may be waiting for this one, which then gets
	 * room beyond the limit
	 */
	boolean tryAcquire(int payloadBytes, boolean unblocking) {
		long bytes = heapBytes(payloadBytes);
		long limitBytes = unblocking ? this.maxBytes + this.maxBytes / 2
				: this.maxBytes - Math.min(SPARE_CALLS * bytes, this.maxBytes / MAX_SPARE_DIVISOR);
		long before = this.usedBytes.getAndUpdate((used) -> (used + bytes <= limitBytes) ? used + bytes : used);
		if (before + bytes > limitBytes) {
			return false;
		}
		this.calls.incrementAndGet();
		return true;
	}

	void release(int payloadBytes) {
		this.usedBytes.addAndGet(-heapBytes(payloadBytes));
		this.calls.decrementAndGet();
		LockSupport.unpark(this.next);
	}

	private static long heapBytes(int payloadBytes) {
		return CALL_BYTES + HeapSize.ofArray(payloadBytes);
	}

	public long usedBytes() {
		return this.usedBytes.get();
	}

	long maxBytes() {
		return this.maxBytes;
	}

}
