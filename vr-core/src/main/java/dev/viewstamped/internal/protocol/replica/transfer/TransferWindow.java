package dev.viewstamped.internal.protocol.replica.transfer;

/**
 * Decides how many requests for pages may be in flight. The size of a response is
 * limited, so this bounds the bytes too. As in TCP Vegas, the window grows while
 * responses take about as long as the fastest one, and shrinks once they queue up at a
 * busy source or on a slow link. Heartbeats and commands on that link thus wait only
 * briefly.
 */
final class TransferWindow {

	static final int MAX_REQUESTS = 16;

	private final long maxQueueingNanos;

	private final int maxResponseBytes;

	private long fastestNanos = Long.MAX_VALUE;

	private int requests = 1;

	TransferWindow(long maxQueueingNanos, int maxResponseBytes) {
		this.maxQueueingNanos = maxQueueingNanos;
		this.maxResponseBytes = maxResponseBytes;
	}

	int requests() {
		return this.requests;
	}

	void onResponse(long roundTripNanos, long bytes) {
		this.fastestNanos = Math.min(this.fastestNanos, roundTripNanos);
		if (roundTripNanos - this.fastestNanos > this.maxQueueingNanos) {
			this.requests = Math.max(1, this.requests - 1);
		}
		else if (bytes >= this.maxResponseBytes / 2) {
			// A small response says nothing about the speed of the link
			this.requests = Math.min(MAX_REQUESTS, this.requests + 1);
		}
	}

	/**
	 * Start again with one request, after a timeout or at another source.
	 */
	void reset() {
		this.requests = 1;
		this.fastestNanos = Long.MAX_VALUE;
	}

}
