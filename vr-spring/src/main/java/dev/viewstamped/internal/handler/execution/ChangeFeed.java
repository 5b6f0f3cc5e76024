package dev.viewstamped.internal.handler.execution;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.ChangeObserver;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.ReadSnapshot;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.WriteSet;
import org.jspecify.annotations.Nullable;

/**
 * Change feed of the local replica, which notifies listeners of the changes that
 * committed commands make. Maps without listeners incur no overhead.
 */
public final class ChangeFeed implements ChangeObserver {

	private final Map<String, List<Subscription<?, ?>>> subscriptions = new ConcurrentHashMap<>();

	private final Map<String, Consumer<byte[]>> watchers = new ConcurrentHashMap<>();

	private final List<Runnable> replacementListeners = new CopyOnWriteArrayList<>();

	private final StateMaps applied;

	private final AwaitedChanges awaited = new AwaitedChanges();

	/** The pending notifications for the entry that is being applied. */
	private final List<Runnable> pendingNotifications = new ArrayList<>();

	private volatile long opNumber;

	private volatile long appliedNumber;

	private final int group;

	/** The name of the command whose changes are being reported. */
	private String command = "";

	/** The time of the entry that is being applied. */
	private long entryNanos;

	private long timeNanos;

	private Versions versions = Versions.FIRST;

	ChangeFeed(StateMaps applied, int group) {
		this.group = group;
		this.applied = applied;
	}

	/**
	 * Return the number of the local replica's group. May be called from any thread.
	 */
	public int group() {
		return this.group;
	}

	/**
	 * Return the log position up to which all changes have been applied and reported to
	 * listeners. May be called from any thread.
	 */
	public long appliedNumber() {
		return this.appliedNumber;
	}

	/**
	 * Subscribe to the changes of a map. A listener that subscribes before the replica
	 * starts misses no changes.
	 * @param map a map of this application
	 * @param listener the listener, which is called on the replica's loop
	 * @return the op-number of the last command that the listener may have missed
	 */
	public <K, V> long listen(ReplicatedMap<K, V> map, ChangeListener<K, V> listener) {
		TypedMap<K, V> typed = typed(map);
		this.subscriptions.computeIfAbsent(map.name(), (_) -> new CopyOnWriteArrayList<>())
			.add(new Subscription<>(typed, listener));
		return this.opNumber;
	}

	/**
	 * Watch the keys of a map that the library maintains without a {@link ReplicatedMap}.
	 * @param map the name of the map
	 * @param watcher receives each changed key on the replica's loop, after the change is
	 * visible
	 */
	public void watch(String map, Consumer<byte[]> watcher) {
		this.watchers.merge(map, watcher, Consumer::andThen);
	}

	/**
	 * Register a listener for the slots that move to another group.
	 * @param listener receives the op-number of the entry that gave up a slot, on the
	 * replica's loop
	 */
	public void onSlotMovedAway(LongConsumer listener) {
		watch(Ownership.SLOTS, (key) -> {
			if (Partition.isSlot(key) && !Ownership.in(this.applied::entries).owns(Partition.slotOf(key))) {
				listener.accept(this.opNumber);
			}
		});
	}

	/**
	 * Register a listener that is called when the whole state is replaced, or when the
	 * group moves to another protocol version or application feature level.
	 * @param listener the listener, which is called on the replica's loop
	 */
	public void onReplaced(Runnable listener) {
		this.replacementListeners.add(listener);
	}

	/**
	 * Return the current keys of a small map, in order. May be called only from within a
	 * listener.
	 */
	public <K> List<K> keys(ReplicatedMap<K, ?> map) {
		List<K> keys = new ArrayList<>();
		for (Cursor cursor = this.applied.map(map.name()).entries().cursor(null, null); cursor.next();) {
			keys.add(typed(map).keyCodec().decode(cursor.key()));
		}
		return keys;
	}

	/**
	 * Return whether the current change results from moving a slot between groups, and
	 * not from a command. May be called only from within a listener.
	 * @return {@code true} if the application's data has not changed
	 */
	public boolean isMoving() {
		return this.command.equals(Transactions.MOVED_ENTRIES);
	}

	/**
	 * Return the name of the command that has made the current change. May be called only
	 * from within a listener.
	 */
	public String command() {
		return this.command;
	}

	private static <K, V> TypedMap<K, V> typed(ReplicatedMap<K, V> map) {
		if (map instanceof TypedMap<K, V> typed) {
			return typed;
		}
		throw new IllegalArgumentException(map + " is not part of this replica's state");
	}

	/**
	 * Return the pending long polls. May be used only on the replica's loop.
	 */
	AwaitedChanges awaited() {
		return this.awaited;
	}

	/**
	 * Return a signal for the changes to one key. May be used only on the replica's loop.
	 * @param map the name of the map
	 * @param key the encoded key
	 */
	public ChangeSignal signalFor(String map, byte[] key) {
		return this.awaited.of(List.of(map), key);
	}

	void beforeApply(long opNumber, long timestampNanos) {
		this.entryNanos = timestampNanos;
		this.opNumber = opNumber;
	}

	/**
	 * Called after an entry has been applied and its changes are visible to queries.
	 */
	void applied(WriteSet entry) {
		if (!this.pendingNotifications.isEmpty()) {
			this.command = entry.command();
			this.pendingNotifications.forEach(Runnable::run);
			this.pendingNotifications.clear();
		}
		this.appliedNumber = this.opNumber;
	}

	/**
	 * Called after the applied state has been replaced by the state at the given log
	 * position.
	 */
	void restored(long newOpNumber) {
		this.opNumber = newOpNumber;
		this.appliedNumber = newOpNumber;
		this.subscriptions.values()
			.forEach((mapSubscriptions) -> mapSubscriptions
				.forEach((subscription) -> subscription.listener().onRestore()));
		this.awaited.restored();
		this.replacementListeners.forEach(Runnable::run);
	}

	/**
	 * Record the replicated time of the applied state, and the protocol version and
	 * application feature level that the group has agreed on.
	 */
	void reached(long newTimeNanos, Versions newVersions) {
		this.timeNanos = newTimeNanos;
		if (!newVersions.equals(this.versions)) {
			this.versions = newVersions;
			this.replacementListeners.forEach(Runnable::run);
		}
	}

	/**
	 * Return a view of a snapshot at the time of the last applied entry.
	 */
	StateView viewOf(ReadSnapshot snapshot) {
		return new StateView(snapshot, this.timeNanos, this.versions);
	}

	long timeNanos() {
		return this.timeNanos;
	}

	Versions versions() {
		return this.versions;
	}

	@Override
	public boolean observes(String map) {
		return this.subscriptions.containsKey(map) || this.watchers.containsKey(map) || this.awaited.observes(map);
	}

	@Override
	public boolean needsValues(String map) {
		return this.subscriptions.containsKey(map);
	}

	@Override
	public void onChange(String map, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
		for (Subscription<?, ?> subscription : this.subscriptions.getOrDefault(map, List.of())) {
			// An entry's expiry time changes after its value
			boolean expiry = after == null && !subscription.map().isOfLibrary()
					&& new ExpiryTimes(this.applied.entries(ExpiryTimes.treeName(map)), this.entryNanos).isExpired(key);
			EncodedChange change = new EncodedChange(map, this.opNumber, key, before, after);
			this.pendingNotifications.add(() -> subscription.notify(this.group, change, origin(expiry)));
		}
		Consumer<byte[]> watcher = this.watchers.get(map);
		if (watcher != null) {
			this.pendingNotifications.add(() -> watcher.accept(key));
		}
		this.awaited.changed(map, key);
	}

	private ChangeOrigin origin(boolean expiry) {
		return new ChangeOrigin(ChangeOrigin.causeOf(this.command, expiry), Instant.ofEpochSecond(0, this.entryNanos),
				null, null);
	}

	private record Subscription<K, V>(TypedMap<K, V> map, ChangeListener<K, V> listener) {

		private void notify(int group, EncodedChange change, ChangeOrigin origin) {
			this.listener.onChange(Change.of(this.map, group, change, origin));
		}

	}

}
