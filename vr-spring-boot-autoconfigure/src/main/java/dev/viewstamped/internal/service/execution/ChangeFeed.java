package dev.viewstamped.internal.service.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.protocol.state.ChangeObserver;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.service.execution.ChangeListener.Change;
import dev.viewstamped.internal.service.map.TypedMap;
import org.jspecify.annotations.Nullable;

/**
 * Change feed of the replica in this process: tells listeners what committed commands
 * have changed. What nobody listens to costs nothing.
 */
public final class ChangeFeed implements ChangeObserver {

	private final Map<String, List<Subscription<?, ?>>> subscriptions = new ConcurrentHashMap<>();

	private final StateMaps applied;

	private final AwaitedChanges awaited = new AwaitedChanges();

	/** What the entry has changed that is being applied. */
	private final List<Runnable> due = new ArrayList<>();

	private volatile long opNumber;

	private volatile long appliedNumber;

	ChangeFeed(StateMaps applied) {
		this.applied = applied;
	}

	/**
	 * Position in the log up to which all is applied that changes anything, and listeners
	 * are told. May be asked on any thread.
	 * @return the op-number
	 */
	public long appliedNumber() {
		return this.appliedNumber;
	}

	/**
	 * Listen to a map, from now on. Whoever begins before the replica starts misses
	 * nothing.
	 * @param map a map of this application
	 * @param listener called on the replica's loop
	 * @param <K> the type of keys
	 * @param <V> the type of values
	 * @return the op-number of the last command of which the listener may not be told
	 */
	public <K, V> long listen(ReplicatedMap<K, V> map, ChangeListener<K, V> listener) {
		TypedMap<K, V> typed = typed(map);
		this.subscriptions.computeIfAbsent(map.name(), (name) -> new CopyOnWriteArrayList<>())
			.add(new Subscription<>(typed, listener));
		return this.opNumber;
	}

	/**
	 * The keys that a small map has now. For listeners, while they are called.
	 * @param map a map of this application
	 * @param <K> the type of keys
	 * @return the keys, in their order
	 */
	public <K> List<K> keys(ReplicatedMap<K, ?> map) {
		List<K> keys = new ArrayList<>();
		for (Cursor cursor = this.applied.map(map.name()).entries().cursor(null, null); cursor.next();) {
			keys.add(typed(map).keys().decode(cursor.key()));
		}
		return keys;
	}

	private static <K, V> TypedMap<K, V> typed(ReplicatedMap<K, V> map) {
		if (map instanceof TypedMap<K, V> typed) {
			return typed;
		}
		throw new IllegalArgumentException(map + " is not part of this replica's state");
	}

	/**
	 * Those who wait for a change. Belongs to the replica's loop.
	 */
	AwaitedChanges awaited() {
		return this.awaited;
	}

	/**
	 * An entry is about to be applied.
	 */
	void applying(long opNumber) {
		this.opNumber = opNumber;
	}

	/**
	 * The entry is applied, and queries see what it has changed.
	 */
	void applied() {
		if (!this.due.isEmpty()) {
			this.due.forEach(Runnable::run);
			this.due.clear();
		}
		this.appliedNumber = this.opNumber;
	}

	/**
	 * The applied state was replaced by that of a position in the log.
	 */
	void restored(long newOpNumber) {
		this.opNumber = newOpNumber;
		this.appliedNumber = newOpNumber;
		this.subscriptions.values()
			.forEach((ofMap) -> ofMap.forEach((subscription) -> subscription.listener().restored()));
		this.awaited.restored();
	}

	@Override
	public boolean observes(String map) {
		return this.subscriptions.containsKey(map) || this.awaited.observes(map);
	}

	@Override
	public void changed(String map, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
		for (Subscription<?, ?> subscription : this.subscriptions.getOrDefault(map, List.of())) {
			this.due.add(subscription.changed(this.opNumber, key, before, after));
		}
		this.awaited.changed(map, key);
	}

	/**
	 * A listener, and the map that it listens to.
	 */
	private record Subscription<K, V>(TypedMap<K, V> map, ChangeListener<K, V> listener) {

		private Runnable changed(long opNumber, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
			Change<K, V> change = new Change<>(this.map, opNumber, key, before, after);
			return () -> this.listener.changed(change);
		}

	}

}
