package dev.viewstamped.internal.cli;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.key.KeySchema;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import org.jspecify.annotations.Nullable;

/**
 * One of the application's maps, across all groups of a backup.
 */
final class BackupMap {

	private final String name;

	/** The groups that store entries of the map. */
	private final List<GroupState> groups;

	BackupMap(String name, List<GroupState> groups) {
		this.name = name;
		this.groups = groups.stream().filter((group) -> group.trees().containsKey(name)).toList();
	}

	String name() {
		return this.name;
	}

	boolean isPartitioned() {
		return this.groups.stream().anyMatch((group) -> group.isPartitioned(this.name));
	}

	/**
	 * Return the type of the keys, or {@code null} unless the groups record one that fits
	 * them all.
	 */
	@Nullable KeySchema keys() {
		List<KeySchema> recorded = this.groups.stream()
			.map((group) -> MapStatus.in(group::tree, this.name).keys())
			.filter(Objects::nonNull)
			.toList();
		return (!recorded.isEmpty() && recorded.stream().allMatch(recorded.getFirst()::finds)) ? recorded.getFirst()
				: null;
	}

	/**
	 * Visit each unexpired entry once. A group may still store the entries of a slot that
	 * has moved away, and those are skipped.
	 */
	void forEach(Progress progress, Visitor visitor) throws IOException {
		boolean partitioned = isPartitioned();
		long total = this.groups.stream().mapToLong((group) -> group.tree(this.name).size()).sum();
		long done = 0;
		for (GroupState group : this.groups) {
			BitSet slots = group.ownership().owned();
			ExpiryTimes times = group.expiryTimes(this.name);
			for (Cursor cursor = group.tree(this.name).cursor(null, null); cursor.next();) {
				progress.show(this.name, done++, total);
				byte[] key = cursor.key();
				long expiryNanos = times.timeOf(key);
				if (expiryNanos > group.nowNanos() && (!partitioned || slots.get(Partition.slotOf(key)))) {
					visitor.visit(key, cursor.value(), expiryNanos);
				}
			}
		}
	}

	@FunctionalInterface
	interface Visitor {

		/**
		 * Receive a stored entry.
		 * @param expiryNanos when it expires, or {@link ExpiryTimes#NEVER}
		 */
		void visit(byte[] key, byte[] value, long expiryNanos) throws IOException;

	}

}
