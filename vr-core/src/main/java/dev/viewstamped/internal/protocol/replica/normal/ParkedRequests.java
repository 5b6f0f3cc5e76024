package dev.viewstamped.internal.protocol.replica.normal;

import java.util.HashMap;
import java.util.Map;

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

	private final WaitingRoom<Object, QueuedRequest> parked = new WaitingRoom<>();

	private final Map<String, Integer> counts = new HashMap<>();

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

	int count(String kind) {
		return this.counts.getOrDefault(kind, 0);
	}

	/**
	 * Park a request.
	 * @return {@code false} if too many requests are parked
	 */
	boolean add(QueuedRequest request, ChangeSignal signal) {
		if (this.parked.all().size() >= this.maxRequests || this.bytes + request.bytes() > this.maxBytes) {
			return false;
		}
		this.parked.add(request.key(), request, signal);
		this.bytes += request.bytes();
		this.counts.merge(request.kind(), 1, Integer::sum);
		return true;
	}

	boolean hasSignalled() {
		return !this.parked.due().isEmpty();
	}

	/**
	 * Remove the request that was signalled first.
	 */
	QueuedRequest removeSignalled() {
		QueuedRequest request = this.parked.remove(this.parked.due().iterator().next());
		this.bytes -= request.bytes();
		this.counts.merge(request.kind(), -1, Integer::sum);
		return request;
	}

	/**
	 * Stop waiting for the signals, which belong to a view that has ended.
	 */
	void signalAll() {
		this.parked.all().forEach(this.parked::markDue);
	}

}
