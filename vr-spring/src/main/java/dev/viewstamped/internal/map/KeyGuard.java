package dev.viewstamped.internal.map;

import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.map.key.KeySchema;
import dev.viewstamped.internal.protocol.state.Cursor;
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

	private volatile @Nullable String appliedProblem;

	KeyGuard(TypedMap<?, ?> map) {
		this.map = map;
		this.declared = map.keyCodec().schema();
	}

	/**
	 * Compare the declared key type with the applied state, and remember a match, so that
	 * calls can skip their check.
	 * @return whether they differ, which matters only while the map has entries
	 */
	boolean differsFrom(StateView applied) {
		boolean known = this.map.status(applied).keys() != null || hasEntries(applied);
		this.verified = known && findsKeys(applied);
		this.appliedProblem = this.verified ? null : problem(applied);
		return known && !this.verified;
	}

	/** Return why the last comparison has refused the map, if it has. */
	@Nullable String appliedProblem() {
		return this.appliedProblem;
	}

	/** Refuse a call on the replica's state, or on locked partitions of another group. */
	void check(StateView view) {
		String problem = (this.verified && !view.isRemote()) ? null : problem(view);
		if (problem != null) {
			throw new HandlerRefusal(problem, CommandRejectedException.Reason.OTHER);
		}
	}

	/** Return why this release cannot use the map, if it cannot. */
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
		KeySchema stored = this.map.status(view).keys();
		return ("The map '%s' cannot be used, because this release declares its keys as %s, but they were stored as %s. "
				+ "No entry is lost. Declare the old key type again, add a map with a new name for the new type, "
				+ "and move the entries with migrate(). See 'Changing the type of a key' in docs/guide/releases.md")
			.formatted(this.map.name(), this.declared.type(), describe(stored));
	}

	private String describe(@Nullable KeySchema stored) {
		if (stored == null) {
			return "another type";
		}
		List<String> replaced = this.declared.replacedConstants(stored);
		if (!replaced.isEmpty()) {
			return "%s with the constants %s, whose names must stay, if need be in @JsonProperty"
				.formatted(stored.type(), replaced);
		}
		return stored.type() + (this.declared.finds(stored) ? ", with names that no enum constant has" : "");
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
		KeySchema stored = this.map.status(view).keys();
		if (differsInPartitioning(view) || (stored != null && !this.declared.finds(stored))) {
			return false;
		}
		if (stored != null && !this.declared.replacesStringsOf(stored)) {
			return true;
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
