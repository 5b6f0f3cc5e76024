package dev.viewstamped.internal.map;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.CallerContext;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.MergedCursor;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.ReadSnapshot;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.support.HeapGauge;
import dev.viewstamped.internal.support.OversizedChangesException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Read-only view of the replicated state, on which a query runs. Values are decoded on
 * every access, so the query may freely modify them.
 */
public class StateView {

	private final Function<String, Tree> state;

	private @Nullable CallerContext caller;

	private @Nullable String callName;

	private final long timeNanos;

	private final Versions versions;

	private final @Nullable ReadSnapshot snapshot;

	private final ReadMeter meter = new ReadMeter(HeapGauge.JVM);

	private Scope scope = Scope.GLOBAL;

	/**
	 * The view with which the call started. Differs from this view only if this one was
	 * derived from it, to show another group's partitions or no entries.
	 */
	private StateView root = this;

	/**
	 * Create a new view.
	 * @param state returns the entries of the map with a given name
	 * @param timeNanos the replicated time by which expiry is judged, in nanoseconds
	 * since the Unix epoch
	 * @param versions the versions that the group has agreed on
	 */
	public StateView(Function<String, Tree> state, long timeNanos, Versions versions) {
		this(state, null, timeNanos, versions);
	}

	/**
	 * Create a view of a snapshot, which can also list its maps.
	 */
	public StateView(ReadSnapshot snapshot, long timeNanos, Versions versions) {
		this(snapshot::map, snapshot, timeNanos, versions);
	}

	private StateView(Function<String, Tree> state, @Nullable ReadSnapshot snapshot, long timeNanos,
			Versions versions) {
		this.snapshot = snapshot;
		this.state = state;
		this.timeNanos = timeNanos;
		this.versions = versions;
	}

	/** Return a view of the same snapshot for another read. */
	public final StateView forAnotherRead() {
		StateView view = new StateView(this.state, this.snapshot, this.timeNanos, this.versions);
		view.restrictTo(this.scope);
		return view;
	}

	public final void restrictTo(Scope newScope) {
		this.scope = newScope;
	}

	public final Scope scope() {
		return this.scope;
	}

	/**
	 * Return a view without entries that belongs to the same call.
	 */
	final StateView empty() {
		StateView empty = new StateView((_) -> PageTree.EMPTY, this.timeNanos, this.versions);
		empty.joinCallOf(this);
		return empty;
	}

	final void joinCallOf(StateView view) {
		this.root = view;
	}

	/**
	 * Return whether this view shows locked partitions of another group.
	 */
	final boolean isRemote() {
		return this.root != this;
	}

	public final Ownership ownership() {
		return Ownership.in(this.state);
	}

	final StateView root() {
		return this.root;
	}

	public final long timeNanos() {
		return this.timeNanos;
	}

	public final Versions versions() {
		return this.versions;
	}

	/**
	 * Return the stored entries of a map, without any changes of the current command.
	 */
	public final Tree tree(String name) {
		return this.state.apply(name);
	}

	/**
	 * Return the names of all trees that have entries, whether or not this release
	 * declares them.
	 * @throws IllegalStateException if this is the view of a command
	 */
	public final List<String> treeNames() {
		Assert.state(this.snapshot != null, "Only a query or read can list the maps");
		return this.snapshot.mapNames();
	}

	/**
	 * Declare that this view of a snapshot is used while the state changes.
	 * @see ReadSnapshot#open()
	 */
	public final Runnable open() {
		return Objects.requireNonNull(this.snapshot).open();
	}

	/** Return the result of a query that uses this view later, on another thread. */
	public final HandlerResult defer(Supplier<byte[]> query) {
		Runnable close = open();
		return HandlerResult.deferred(() -> {
			try {
				return query.get();
			}
			finally {
				close.run();
			}
		});
	}

	public final ExpiryTimes expiry(TypedMap<?, ?> map) {
		Tree times = tree(map.expiryTreeName());
		return map.isPartitioned() ? new ExpiryTimes(times, this.timeNanos, (key) -> lockedAtNanos(map, key))
				: new ExpiryTimes(times, this.timeNanos);
	}

	private long lockedAtNanos(TypedMap<?, ?> map, byte[] key) {
		Ownership.Holder holder = ownership().holderOf(Partition.at(key, map.partitionOffset()).prefix());
		return (holder != null) ? holder.timeNanos() : ExpiryTimes.NEVER;
	}

	/**
	 * Return the stored expiry times of a map, even if this release does not declare it.
	 */
	public final ExpiryTimes expiry(String map) {
		return new ExpiryTimes(tree(ExpiryTimes.treeName(map)), this.timeNanos);
	}

	<V> @Nullable V get(TypedMap<?, V> map, byte[] key) {
		byte[] value = tree(map.name()).get(key);
		return (value != null && !expiry(map).isExpired(key)) ? counted(map, decode(map, key, value), value.length)
				: null;
	}

	/**
	 * Look up a value that has a default.
	 * @param initial the encoded value to use if none has been set
	 */
	<V> V get(TypedMap<?, V> map, byte[] key, byte[] initial) {
		return Objects.requireNonNullElseGet(get(map, key), () -> decode(map, key, initial));
	}

	boolean contains(TypedMap<?, ?> map, byte[] key) {
		return tree(map.name()).contains(key) && !expiry(map).isExpired(key);
	}

	long expiryNanos(TypedMap<?, ?> map, byte[] key) {
		return expiry(map).timeOf(key);
	}

	long size(TypedMap<?, ?> map) {
		return tree(map.name()).size();
	}

	/**
	 * Start a scan over a snapshot of a range of keys.
	 */
	<V> EntryScan<V> scan(TypedMap<?, V> map, KeyRange range) {
		return new EntryScan<>(this, map, range.cursor(tree(map.name()), Collections.emptyNavigableMap()), false);
	}

	/**
	 * Start a scan over a snapshot of a range of a fully built index.
	 */
	<V> EntryScan<V> scan(MapIndex<?, ?, V> index, KeyRange range) {
		return new EntryScan<>(this, index.map(), range.cursor(tree(index.treeName()), Collections.emptyNavigableMap()),
				true);
	}

	<V> V valueOf(TypedMap<?, V> map, byte[] key, byte[] value) {
		return counted(map, decode(map, key, value), value.length);
	}

	/** Return a decoded key or value, unless the call keeps too many. */
	final <T> T counted(TypedMap<?, ?> map, T decoded, int encodedBytes) {
		if (!this.root.meter.add(encodedBytes) || this.root.meter.hasRoom(decoded, tree(map.name()).sizeBytes())) {
			return decoded;
		}
		String problem = ("it would exhaust the heap with what it keeps of '%s', after reading %s MB. "
				+ "Read the entries in pages, with page(cursor, size)")
			.formatted(map.name(), this.root.meter.bytes() >> 20);
		throw (this.root instanceof UnitOfWork work && !work.isReadOnly()) ? new OversizedChangesException(problem)
				: new HandlerRefusal("The read was ended, because " + problem, Reason.TOO_LARGE);
	}

	<V> V valueAt(TypedMap<?, V> map, MergedCursor<?> cursor) {
		try {
			return cursor
				.stored((bytes, start, end) -> counted(map, map.valueCodec().decode(bytes, start, end), end - start));
		}
		catch (IllegalArgumentException ex) {
			throw unreadable(map, cursor.key(), ex);
		}
	}

	public static <V> V decode(TypedMap<?, V> map, byte[] key, byte[] value) {
		try {
			return map.valueCodec().decode(value);
		}
		catch (IllegalArgumentException ex) {
			throw unreadable(map, key, ex);
		}
	}

	static IllegalStateException unreadable(TypedMap<?, ?> map, byte[] key, IllegalArgumentException cause) {
		return new IllegalStateException(("The value of key '%s' in '%s' cannot be read: %s. "
				+ "The value is still stored, and a release with compatible classes can read it")
			.formatted(UserText.of(map.keyCodec().decode(key)), map.name(), cause.getMessage()), cause);
	}

	/**
	 * Record the call whose handler uses this view, and who has sent it.
	 */
	public void calledBy(CallerContext sender, String name) {
		this.caller = sender;
		this.callName = name;
	}

	@Nullable String callName() {
		return this.callName;
	}

	/**
	 * Return the caller of the handler that uses this view.
	 * @return the caller, or {@code null} for a local read, which runs on the thread of
	 * its caller
	 */
	@Nullable CallerContext caller() {
		return this.caller;
	}

}
