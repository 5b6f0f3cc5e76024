package dev.viewstamped.internal.shard.transaction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.internal.handler.execution.ChangesSize;
import dev.viewstamped.internal.protocol.state.ChangeObserver;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.shard.model.RawEntries;
import dev.viewstamped.internal.shard.model.ShardMessage.Fetch;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a transaction in one other group. A value that was put without fetching
 * the old value counts as a new entry, so sizes are overestimated until {@link #refine}
 * fetches the old values.
 */
final class ParticipantChanges implements ChangeObserver {

	/** The most old values to fetch, because each fetch blocks all other commands. */
	private static final int MAX_REFINED = 256;

	private final List<Change> changes = new ArrayList<>();

	@Override
	public void onChange(String map, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
		this.changes.add(new Change(map, key, before, after));
	}

	/**
	 * Fetch the old values of the largest entries that were overwritten without being
	 * read, so that an overestimated size does not exceed a limit.
	 */
	void refine(Function<String, Tree> trees) {
		this.changes.sort(Comparator.comparingLong(Change::bytes).reversed());
		int refined = 0;
		for (int i = 0; i < this.changes.size() && refined < MAX_REFINED; i++) {
			Change change = this.changes.get(i);
			if (change.before() == RemoteTree.UNKNOWN) {
				this.changes.set(i, new Change(change.tree(), change.key(),
						trees.apply(change.tree()).get(change.key()), change.after()));
				refined++;
			}
		}
		this.changes.removeIf((change) -> Arrays.equals(change.before(), change.after()));
	}

	boolean isEmpty() {
		return this.changes.isEmpty();
	}

	/**
	 * Return the size of the changes, as {@link ChangesSize} measures it.
	 */
	long bytes() {
		return this.changes.stream().mapToLong(Change::bytes).sum();
	}

	StateGrowth growth(StateLayout layout) {
		WriteSetWriter record = new WriteSetWriter("", new byte[0]);
		this.changes.forEach((change) -> record.change(change.tree(), change.key(),
				(change.before() != RemoteTree.UNKNOWN) ? change.before() : null, change.after()));
		return record.growth(layout);
	}

	Stream<String> trees() {
		return this.changes.stream().map(Change::tree).distinct();
	}

	/**
	 * Return a copy of the earlier changes with these changes applied to it.
	 */
	Map<String, NavigableMap<byte[], byte @Nullable []>> addedTo(
			Map<String, NavigableMap<byte[], byte @Nullable []>> earlier) {
		Map<String, NavigableMap<byte[], byte @Nullable []>> all = new HashMap<>();
		earlier.forEach((tree, entries) -> all.put(tree, new TreeMap<>(entries)));
		this.changes
			.forEach((change) -> all.computeIfAbsent(change.tree(), (_) -> new TreeMap<>(Arrays::compareUnsigned))
				.put(change.key(), change.after()));
		return all;
	}

	byte[] encode() {
		RawEntries entries = new RawEntries();
		this.changes.forEach((change) -> entries.add(change.tree(), change.key(), change.after()));
		return entries.toByteArray();
	}

	private record Change(String tree, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {

		long bytes() {
			return ChangesSize.of(this.tree, this.key, this.after);
		}

	}

}
