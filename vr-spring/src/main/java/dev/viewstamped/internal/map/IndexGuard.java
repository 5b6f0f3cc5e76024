package dev.viewstamped.internal.map;

import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Knows which indexes of a map disagree with this release's functions. Such an index
 * would miss entries and admit duplicates, so it counts as incomplete.
 */
public final class IndexGuard {

	private final TypedMap<?, ?> map;

	/** The trees of those indexes, or {@code null} until a check has ended. */
	private volatile @Nullable Set<String> disagreeing;

	IndexGuard(TypedMap<?, ?> map) {
		this.map = map;
	}

	/**
	 * Return whether a complete index disagrees. A call that precedes the check of all
	 * entries checks the first few itself.
	 */
	boolean refuses(MapIndex<?, ?, ?> index, StateView view) {
		Set<String> known = this.disagreeing;
		if (known == null && !view.isRemote()) {
			known = EntryCheck.ofFirst(this.map, view).disagreeingTrees();
			recordUnlessKnown(known);
		}
		return known != null && known.contains(index.treeName());
	}

	private synchronized void recordUnlessKnown(Set<String> trees) {
		this.disagreeing = Objects.requireNonNullElse(this.disagreeing, trees);
	}

	/** Forget that all indexes have agreed, but not that one has disagreed. */
	public synchronized void doubt() {
		if (Set.of().equals(this.disagreeing)) {
			this.disagreeing = null;
		}
	}

	/** Record the result of a check of all entries, or {@code null} if one is due. */
	public synchronized void record(@Nullable Set<String> trees) {
		this.disagreeing = trees;
	}

}
