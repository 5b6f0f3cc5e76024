package dev.viewstamped.internal.shard.model;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.internal.group.LinkSettings;
import dev.viewstamped.internal.handler.execution.Transactions;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * The groups of an application. Group 0 maintains the directory, and every other group
 * stores a copy. There is none until a second group registers.
 *
 * @param version increases with each change
 * @param groups the groups, ordered by number. A group that has retired is not listed
 * @param cut the ID of the backup from which all groups were last restored, if any
 * @param retired the IDs of the last {@value LinkSettings#MAX_GROUPS} groups that have
 * retired, the latest first, so that a delayed request cannot register one of them again
 */
public record GroupDirectory(long version, List<ShardEntry> groups, @Nullable UUID cut, List<UUID> retired) {

	public static final String TREE = Transactions.DIRECTORY;

	public static @Nullable GroupDirectory in(Function<String, Tree> state) {
		byte[] stored = state.apply(TREE).get(KeyRange.MIN_KEY);
		return (stored != null) ? ShardJson.read(stored, GroupDirectory.class) : null;
	}

	public @Nullable ShardEntry entry(int number) {
		for (ShardEntry group : this.groups) {
			if (group.number() == number) {
				return group;
			}
		}
		return null;
	}

	public boolean lists(int number, @Nullable UUID id) {
		ShardEntry group = entry(number);
		return id != null && group != null && id.equals(group.id());
	}

	/**
	 * Return the ID of group 0. The versions of two directories can be compared only if
	 * this ID is the same in both.
	 */
	public UUID firstId() {
		return Objects.requireNonNull(this.groups.getFirst().id());
	}

	/**
	 * Return whether all groups have registered since the last restore.
	 */
	public boolean complete() {
		for (ShardEntry group : this.groups) {
			if (group.id() == null) {
				return false;
			}
		}
		return true;
	}

	public int commonLevel() {
		return this.groups.stream().mapToInt(ShardEntry::level).min().orElseThrow();
	}

	/**
	 * Return the group that should own a slot. Jump consistent hashing (Lamping and
	 * Veach, 2014) moves slots only to a group that joins, or from the one that drains.
	 */
	public int homeOf(int slot) {
		int active = this.groups.size() - (this.groups.getLast().draining() ? 1 : 0);
		long key = slot;
		long home = 0;
		for (long next = 0; next < active;) {
			home = next;
			key = key * 2862933555777941757L + 1;
			next = (long) ((home + 1) * ((double) (1L << 31) / ((key >>> 33) + 1)));
		}
		return (int) home;
	}

	public GroupDirectory with(ShardEntry group) {
		return group.equals(entry(group.number())) ? this
				: replaced(Stream.concat(others(group.number()), Stream.of(group)), this.cut, this.retired);
	}

	public GroupDirectory without(int number, UUID id) {
		return replaced(others(number), this.cut,
				Stream.concat(Stream.of(id), this.retired.stream()).limit(LinkSettings.MAX_GROUPS).toList());
	}

	/**
	 * Return the directory after a restore, in which each group has to register again.
	 */
	public GroupDirectory restored(UUID restoredCut) {
		return replaced(
				this.groups.stream()
					.map((group) -> new ShardEntry(group.number(), null, List.of(), group.level(), group.draining())),
				restoredCut, this.retired);
	}

	private Stream<ShardEntry> others(int number) {
		return this.groups.stream().filter((group) -> group.number() != number);
	}

	private GroupDirectory replaced(Stream<ShardEntry> entries, @Nullable UUID newCut, List<UUID> newRetired) {
		return new GroupDirectory(this.version + 1,
				entries.sorted(Comparator.comparingInt(ShardEntry::number)).toList(), newCut, newRetired);
	}

}
