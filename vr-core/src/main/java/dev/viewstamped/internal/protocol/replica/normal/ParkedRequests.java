package dev.viewstamped.internal.protocol.replica.normal;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.protocol.replica.core.WaitingRoom;
import dev.viewstamped.internal.protocol.state.ChangeSignal;

/**
 * The requests that the service cannot execute yet, for example because they wait for a
 * lock. They wait outside the log while other commands run. Once the service signals that
 * a request may proceed, it is processed as if it had just arrived.
 */
final class ParkedRequests {

	private final int maxRequests;

	private final long maxBytes;

	private final WaitingRoom<Object, QueuedRequest> parked = new WaitingRoom<>();

	private final Map<String, Integer> counts = new HashMap<>();

	/** For each parked request, the time at which its caller is about to time out. */
	private final Map<Object, Long> lateNanos = new LinkedHashMap<>();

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

	int count(String commandName) {
		return this.counts.getOrDefault(commandName, 0);
	}

	/**
	 * Park a request.
	 * @param maxNanos how long to wait for the signal before the request is processed
	 * again anyway. The wait is unlimited if this is not positive
	 * @return {@code false} if too many requests are parked
	 */
	boolean add(QueuedRequest request, ChangeSignal signal, long now, long maxNanos) {
		if (this.parked.all().size() >= this.maxRequests || this.bytes + request.bytes() > this.maxBytes) {
			return false;
		}
		this.parked.add(request.key(), request, signal);
		this.bytes += request.bytes();
		this.counts.merge(request.commandName(), 1, Integer::sum);
		if (maxNanos > 0 && maxNanos != Long.MAX_VALUE) {
			this.lateNanos.put(request.key(), now + maxNanos);
		}
		return true;
	}

	void tick(long now) {
		this.lateNanos.forEach((key, nanos) -> {
			if (now - nanos >= 0) {
				this.parked.markDue(key);
			}
		});
	}

	boolean hasSignalled() {
		return !this.parked.due().isEmpty();
	}

	/**
	 * Move the requests that were signalled into the queue.
	 */
	void resumeSignalled(CommandQueue queue, long now) {
		while (hasSignalled()) {
			QueuedRequest request = this.parked.remove(this.parked.due().iterator().next());
			this.bytes -= request.bytes();
			this.counts.merge(request.commandName(), -1, Integer::sum);
			queue.resume(request, Objects.requireNonNullElse(this.lateNanos.remove(request.key()), now), now);
		}
	}

	/**
	 * Wake all parked requests after a view change, so that they are processed again.
	 */
	void signalAll() {
		this.parked.all().forEach(this.parked::markDue);
	}

}
