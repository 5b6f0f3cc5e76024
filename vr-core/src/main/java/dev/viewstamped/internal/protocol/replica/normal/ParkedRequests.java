package dev.viewstamped.internal.protocol.replica.normal;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.internal.protocol.state.ChangeSignal;

/**
 * The requests that the service cannot execute yet, for example because they wait for a
 * lock. They wait outside the log while other commands run. After its signal, a request
 * is processed as if it had just arrived.
 */
final class ParkedRequests {

	private final int maxRequests;

	private final long maxBytes;

	private final Map<Object, Parked> parked = new LinkedHashMap<>();

	private final Set<Parked> signalled = new LinkedHashSet<>();

	private long bytes;

	ParkedRequests(int maxRequests, long maxBytes) {
		this.maxRequests = maxRequests;
		this.maxBytes = maxBytes;
	}

	boolean isEmpty() {
		return this.parked.isEmpty();
	}

	boolean contains(Object key) {
		return this.parked.containsKey(key);
	}

	/**
	 * Park a request.
	 * @return {@code false} if too many requests are parked
	 */
	boolean add(Object key, int requestBytes, ChangeSignal signal, Runnable retry) {
		if (this.parked.size() >= this.maxRequests || this.bytes + requestBytes > this.maxBytes) {
			return false;
		}
		Parked request = new Parked(key, requestBytes, signal, retry);
		this.parked.put(key, request);
		this.bytes += requestBytes;
		signal.subscribe(request);
		return true;
	}

	boolean hasSignalled() {
		return !this.signalled.isEmpty();
	}

	/**
	 * Process the request that was signalled first.
	 */
	void retryNext() {
		Iterator<Parked> first = this.signalled.iterator();
		Parked request = first.next();
		first.remove();
		request.signal.unsubscribe(request);
		this.parked.remove(request.key);
		this.bytes -= request.bytes;
		request.retry.run();
	}

	/**
	 * Stop waiting for the signals, which belong to a view that has ended.
	 */
	void signalAll() {
		this.signalled.addAll(this.parked.values());
	}

	private final class Parked implements Runnable {

		private final Object key;

		private final int bytes;

		private final ChangeSignal signal;

		private final Runnable retry;

		Parked(Object key, int bytes, ChangeSignal signal, Runnable retry) {
			this.key = key;
			this.bytes = bytes;
			this.signal = signal;
			this.retry = retry;
		}

		@Override
		public void run() {
			ParkedRequests.this.signalled.add(this);
		}

	}

}
