package dev.viewstamped.internal.protocol.replica.core;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.viewstamped.internal.protocol.state.ChangeSignal;

/**
 * Calls that each wait for a {@link ChangeSignal}. A signal only marks its call as due,
 * so that the owner can resume it at a safe point.
 *
 * @param <K> identifies a call
 * @param <V> what the owner needs to resume the call
 */
public final class WaitingRoom<K, V> {

	private final Map<K, Waiter<V>> waiting = new LinkedHashMap<>();

	private final Set<K> due = new LinkedHashSet<>();

	/**
	 * Add a call that is not waiting yet.
	 */
	public void add(K key, V value, ChangeSignal signal) {
		Runnable listener = () -> markDue(key);
		this.waiting.put(key, new Waiter<>(value, signal, listener));
		signal.subscribe(listener);
	}

	public V get(K key) {
		return Objects.requireNonNull(this.waiting.get(key)).value();
	}

	public V remove(K key) {
		Waiter<V> waiter = Objects.requireNonNull(this.waiting.remove(key));
		waiter.signal().unsubscribe(waiter.listener());
		this.due.remove(key);
		return waiter.value();
	}

	public void markDue(K key) {
		this.due.add(key);
	}

	/**
	 * Return a view of all calls, in the order of their arrival.
	 */
	public Set<K> all() {
		return Collections.unmodifiableSet(this.waiting.keySet());
	}

	/**
	 * Return a view of the due calls, in the order in which they became due.
	 */
	public Set<K> due() {
		return Collections.unmodifiableSet(this.due);
	}

	private record Waiter<V>(V value, ChangeSignal signal, Runnable listener) {
	}

}
