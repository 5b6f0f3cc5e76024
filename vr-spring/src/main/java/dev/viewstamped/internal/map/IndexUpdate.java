package dev.viewstamped.internal.map;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import dev.viewstamped.internal.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.map.MapStatus.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Updates the indexes of a map for the entries that a command has changed, when the
 * command ends.
 */
final class IndexUpdate<V> {

	private final StateView view;

	private final TypedMap<?, V> map;

	private final PendingTrees trees;

	private final List<Change<V>> changes;

	private final Predicate<byte[]> isLive;

	/**
	 * Create an update.
	 * @param view the state before the command
	 * @param trees receives the changes to the indexes
	 * @param isLive tests whether the entry with a given key is unexpired after the
	 * command
	 */
	IndexUpdate(StateView view, TypedMap<?, V> map, PendingTrees trees, List<Change<V>> changes,
			Predicate<byte[]> isLive) {
		this.view = view;
		this.map = map;
		this.trees = trees;
		this.changes = changes;
		this.isLive = isLive;
	}

	/**
	 * Update the indexes that this release declares, and mark the others as stale.
	 * @throws UniqueIndexViolationException if the changes violate a unique index
	 * @throws HandlerRefusal if an incomplete unique index cannot verify the changes
	 */
	void run() {
		Map<String, IndexStatus> known = this.map.status(this.view).indexes();
		known.forEach((tree, status) -> {
			if (status.phase() != Phase.STALE && this.map.indexStoredIn(tree) == null) {
				setPhase(tree, Phase.STALE);
			}
		});
		for (MapIndex<?, ?, V> index : this.map.indexes()) {
			Phase phase = index.phase(this.view);
			if (index.isUnique() && !index.isUsable(this.view)
					&& this.changes.stream().anyMatch((change) -> addsIndexKey(index, change))) {
				throw index.refusal();
			}
			if (phase != Phase.STALE) {
				update(index, phase);
			}
			if (phase == Phase.COMPLETE && !known.containsKey(index.treeName())) {
				setPhase(index.treeName(), Phase.COMPLETE);
			}
		}
	}

	private void update(MapIndex<?, ?, V> index, Phase phase) {
		IndexTree tree = new IndexTree(this.trees.tree(index.treeName()));
		List<Runnable> checks = new ArrayList<>(0);
		for (Change<V> change : this.changes) {
			List<byte[]> indexKeys = index.indexKeys(change.key(), change.after());
			if (index.isUnique() && phase == Phase.BUILDING) {
				// Add no index keys to a unique index that is being built. Leave that to
				// the background build, so that it is the build that reports duplicates
				indexKeys = retained(indexKeys, IndexTree.indexKeys(this.view.tree(index.treeName()), change.key()));
			}
			List<byte[]> updated = indexKeys;
			// Check uniqueness if the index keys changed. Also check if the map entry had
			// expired, because another entry may have taken its index keys since then
			if ((tree.set(change.key(), updated) || !change.existed()) && index.isUnique()) {
				checks.add(() -> index.checkUnique(tree, change.key(), updated, this.isLive));
			}
		}
		checks.forEach(Runnable::run);
	}

	private boolean addsIndexKey(MapIndex<?, ?, V> index, Change<V> change) {
		List<byte[]> after = index.indexKeys(change.key(), change.after());
		if (after.isEmpty() || !change.existed()) {
			return !after.isEmpty();
		}
		byte[] before = Objects.requireNonNull(this.view.tree(this.map.name()).get(change.key()));
		return retained(after, index.indexKeys(change.key(), StateView.decode(this.map, change.key(), before)))
			.size() < after.size();
	}

	private static List<byte[]> retained(List<byte[]> indexKeys, List<byte[]> others) {
		return indexKeys.stream()
			.filter((indexKey) -> Collections.binarySearch(others, indexKey, Arrays::compareUnsigned) >= 0)
			.toList();
	}

	private void setPhase(String tree, Phase phase) {
		this.trees.updateStatus(this.map.name(), (status) -> status.withIndex(tree, IndexStatus.of(phase)));
	}

	/**
	 * A changed entry.
	 *
	 * @param key the key
	 * @param existed whether the key had a value that had not expired
	 * @param after the new value, or {@code null} if the entry was removed
	 */
	record Change<V>(byte[] key, boolean existed, @Nullable V after) {
	}

}
