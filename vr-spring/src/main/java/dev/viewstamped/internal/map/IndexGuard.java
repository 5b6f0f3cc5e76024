package dev.viewstamped.internal.map;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Knows which indexes of a map disagree with this release's functions. Such an index
 * would miss entries and admit duplicates, so it counts as incomplete.
 */
public final class IndexGuard {

	private static final int MAX_CHANGED = 50_000;

	private final TypedMap<?, ?> map;

	/** The trees of those indexes, or {@code null} until a check has ended. */
	private volatile @Nullable Set<String> disagreeing;

	/** The keys of unchecked entries that another primary has changed, oldest first. */
	private final BlockingQueue<byte[]> changed = new LinkedBlockingQueue<>(MAX_CHANGED);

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
		if (known != null && !known.contains(index.treeName()) && view instanceof UnitOfWork && !view.isRemote()
				&& !this.changed.isEmpty()) {
			// This replica has just become the primary
			checkChanged(changedKeys(), view);
			known = this.disagreeing;
		}
		return known != null && known.contains(index.treeName());
	}

	/**
	 * Note that another primary has changed an entry, perhaps with another function.
	 * @return whether the key is kept. If not, all entries need a check
	 */
	public boolean onChanged(byte[] key) {
		return this.changed.offer(key);
	}

	public List<byte[]> changedKeys() {
		return List.copyOf(this.changed);
	}

	/**
	 * Check changed entries. Their keys are kept if they show a new disagreement, so that
	 * a concurrent check of an earlier state cannot hide it.
	 * @param view a state that includes those changes
	 * @return whether they agree
	 */
	public boolean checkChanged(List<byte[]> keys, StateView view) {
		Set<String> trees = EntryCheck.ofKeys(this.map, view, keys).disagreeingTrees();
		synchronized (this) {
			if (Objects.requireNonNullElse(this.disagreeing, Set.<String>of()).containsAll(trees)) {
				keys.forEach(this::removeIfOldest);
			}
			else {
				this.disagreeing = Stream
					.concat(trees.stream(), Stream.ofNullable(this.disagreeing).flatMap(Set::stream))
					.collect(Collectors.toSet());
			}
		}
		return trees.isEmpty();
	}

	/** A concurrent check may have removed the key already. */
	private void removeIfOldest(byte[] key) {
		if (this.changed.peek() == key) {
			this.changed.remove();
		}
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
