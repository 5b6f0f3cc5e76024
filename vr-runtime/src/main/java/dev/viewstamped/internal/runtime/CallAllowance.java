package dev.viewstamped.internal.runtime;

import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.protocol.model.HeapSize;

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

	public CallAllowance(long maxBytes) {
		this.maxBytes = maxBytes;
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
		return before + bytes <= limitBytes;
	}

	void release(int payloadBytes) {
		this.usedBytes.addAndGet(-heapBytes(payloadBytes));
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
