package dev.viewstamped.internal.map;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.map.key.KeySchema;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.HandlerRefusal;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a release from using a map whose stored keys it would not find. Lookups would
 * miss, and writes would add second entries. The library's own maps are exempt.
 */
final class KeyGuard {

	private static final int SAMPLED_KEYS = 32;

	private final TypedMap<?, ?> map;

	private final KeySchema declared;

	/** Whether the applied state is known to match, so that calls need no check. */
	private volatile boolean verified;

	/** Why the type or the partitioning of the applied keys does not match. */
	private volatile @Nullable String typeProblem;

	/** The schema of the applied keys. */
	private volatile @Nullable KeySchema stored;

	private final MissingConstants constants;

	private boolean watched;

	/** Whether the applied keys were replaced, or changed without being watched. */
	private boolean replaced = true;

	KeyGuard(TypedMap<?, ?> map) {
		this.map = map;
		this.declared = map.keyCodec().schema();
		this.constants = new MissingConstants(map.keyCodec());
	}

	/**
	 * Have each changed key checked from now on, if it may have a missing constant.
	 * @param watch registers a watcher for a map
	 * @param onFound asks for {@link #compareWith} once the change has been applied
	 */
	void watch(BiConsumer<String, Consumer<byte[]>> watch, Runnable onFound) {
		if (!this.watched && this.declared.hasEnum()) {
			this.watched = true;
			watch.accept(this.map.name(), (key) -> {
				if (this.constants.onChange(key)) {
					onFound.run();
				}
			});
		}
	}

	void onRestore() {
		this.replaced = true;
	}

	/**
	 * Return the scan of the keys that is due, to run on a later view, if there is one.
	 */
	@Nullable Consumer<StateView> dueScan() {
		Object scan = this.constants.dueScan();
		return (scan != null) ? (view) -> this.constants.scan(scan, view.tree(this.map.name())) : null;
	}

	/**
	 * Compare the declared key type with the applied state, and remember a match, so that
	 * calls can skip their check.
	 * @return whether they differ, which matters only while the map has entries
	 */
	boolean compareWith(StateView applied) {
		KeySchema schema = this.map.status(applied).keys();
		Tree keys = applied.tree(this.map.name());
		if (this.replaced) {
			this.replaced = false;
			boolean suspect = schema != null && this.declared.finds(schema) && this.declared.mayLackConstantsOf(schema);
			this.constants.reset(suspect ? keys : null);
		}
		this.constants.confirm(keys);
		this.stored = schema;
		boolean known = schema != null || hasEntries(applied);
		boolean found = known && findsKeys(applied);
		this.typeProblem = found ? null : problem(applied);
		this.verified = found && appliedProblem() == null;
		return known && !this.verified;
	}

	/** Return why this release cannot use the applied map, or not yet. */
	@Nullable String appliedProblem() {
		String refusal = refusal();
		return (refusal != null || this.constants.dueScan() == null) ? refusal : describeScan();
	}

	/** Return why this release cannot use the applied map. */
	@Nullable String refusal() {
		String problem = this.typeProblem;
		return (problem == null && this.constants.isFound()) ? describe(this.stored) : problem;
	}

	/** Refuse a call on the replica's state, or on locked partitions of another group. */
	void check(StateView view) {
		if (this.verified && !view.isRemote()) {
			return;
		}
		String problem = problem(view);
		if (problem == null && !view.isRemote() && this.constants.isFound()) {
			problem = refusal();
		}
		if (problem != null) {
			throw new HandlerRefusal(problem, CommandRejectedException.Reason.OTHER);
		}
		if (!view.isRemote() && this.constants.dueScan() != null) {
			checkBeforeScan(view.tree(this.map.name()));
		}
	}

	private void checkBeforeScan(Tree keys) {
		if (keys.size() > MissingConstants.KEYS_IN_CALL) {
			throw new HandlerRefusal(describeScan(), CommandRejectedException.Reason.BUSY);
		}
		if (this.constants.isIn(keys)) {
			throw new HandlerRefusal(describe(this.stored), CommandRejectedException.Reason.OTHER);
		}
	}

	private String describeScan() {
		return "The keys of the map '%s' are being checked, because their enum has changed".formatted(this.map.name());
	}

	/** Return why the type of the keys in any state does not match, if it does not. */
	@Nullable String problem(StateView view) {
		if (this.map.isOfLibrary() || !hasEntries(view) || findsKeys(view)) {
			return null;
		}
		if (differsInPartitioning(view)) {
			boolean partitioned = this.map.isPartitioned();
			return ("The map '%s' is declared with %s, but has entries that were stored by %s. "
					+ "Restore that declaration, add a map with a new name, and move the entries in batches with a "
					+ "@UsesGlobalState command")
				.formatted(this.map.name(), partitioned ? "partitionedMap()" : "map()",
						partitioned ? "map()" : "partitionedMap()");
		}
		return describe(this.map.status(view).keys());
	}

	private String describe(@Nullable KeySchema schema) {
		return ("The map '%s' cannot be used, because this release declares its keys as %s, but they were stored as %s. "
				+ "No entry is lost. Declare the old key type again, add a map with a new name for the new type, "
				+ "and move the entries with migrate(). See 'Changing the type of a key' in docs/guide/releases.md")
			.formatted(this.map.name(), this.declared.type(), describeType(schema));
	}

	private String describeType(@Nullable KeySchema schema) {
		if (schema == null || !this.declared.finds(schema)) {
			return (schema != null) ? schema.type() : "another type";
		}
		List<String> missing = this.declared.missingConstants(schema);
		return schema.type() + (missing.isEmpty() ? ", with names that no enum constant has"
				: " with the constants %s, whose names must stay while a key has them, if need be in @JsonProperty"
					.formatted(missing));
	}

	/** Store the declared key type, for a command that adds or updates entries. */
	void record(StateView view, Supplier<PendingTrees> trees) {
		if (!this.map.isOfLibrary() && !this.declared.equals(this.map.status(view).keys())) {
			trees.get().updateStatus(this.map.name(), (status) -> status.withKeys(this.declared));
		}
	}

	private boolean hasEntries(StateView view) {
		return view.tree(this.map.name()).size() > 0;
	}

	/** Another group compares the partitioning itself, before it grants a lock. */
	private boolean differsInPartitioning(StateView view) {
		return !view.isRemote() && PartitionedMaps.contains(view.tree(PartitionedMaps.TREE),
				this.map.name()) != this.map.isPartitioned();
	}

	private boolean findsKeys(StateView view) {
		KeySchema schema = this.map.status(view).keys();
		if (differsInPartitioning(view)) {
			return false;
		}
		if (schema != null) {
			// The keys of another group cannot be scanned, so assume that they have a
			// constant that seems to have been renamed
			return this.declared.finds(schema) && !(view.isRemote() && !this.declared.missingConstants(schema).isEmpty()
					&& !schema.missingConstants(this.declared).isEmpty());
		}
		// Of another group's entries, only the locked partitions can be read
		return view.isRemote() || (findsSample(view, false) && findsSample(view, true));
	}

	private boolean findsSample(StateView view, boolean descending) {
		Cursor cursor = view.tree(this.map.name()).cursor(null, null, descending);
		for (int i = 0; i < SAMPLED_KEYS && cursor.next(); i++) {
			if (!this.map.keyCodec().finds(cursor.key())) {
				return false;
			}
		}
		return true;
	}

}
