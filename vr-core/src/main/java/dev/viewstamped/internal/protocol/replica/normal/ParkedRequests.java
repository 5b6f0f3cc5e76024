package dev.viewstamped.internal.protocol.replica.normal;

import dev.viewstamped.internal.protocol.replica.core.WaitingRoom;
import dev.viewstamped.internal.protocol.state.ChangeSignal;

/**
 * The requests that the service cannot execute yet, for example because they wait for a
 * lock. They wait outside the log while other commands run. After its signal, a request
 * is processed as if it had just arrived.
 */
final class ParkedRequests {

	private final int maxRequests;

	private final long maxBytes;

	private final WaitingRoom<Object, Request> parked = new WaitingRoom<>();

	private long bytes;

	ParkedRequests(int maxRequests, long maxBytes) {
		this.maxRequests = maxRequests;
		this.maxBytes = maxBytes;
	}

	boolean isEmpty() {
		return this.parked.all().isEmpty();
	}

	boolean contains(Object key) {
		return this.parked.all().contains(key);
	}

	/**
	 * Park a request.
	 * @return {@code false} if too many requests are parked
	 */
	boolean add(Object key, int requestBytes, ChangeSignal signal, Runnable retry) {
		if (this.parked.all().size() >= this.maxRequests || this.bytes + requestBytes > this.maxBytes) {
			return false;
		}
		this.parked.add(key, new Request(requestBytes, retry), signal);
		this.bytes += requestBytes;
		return true;
	}

	boolean hasSignalled() {
		return !this.parked.due().isEmpty();
	}

	/**
	 * Process the request that was signalled first.
	 */
	void retryNext() {
		Request request = this.parked.remove(this.parked.due().iterator().next());
		this.bytes -= request.bytes();
		request.retry().run();
	}

	/**
	 * Stop waiting for the signals, which belong to a view that has ended.
	 */
	void signalAll() {
		this.parked.all().forEach(this.parked::markDue);
	}

	private record Request(int bytes, Runnable retry) {
	}

}
