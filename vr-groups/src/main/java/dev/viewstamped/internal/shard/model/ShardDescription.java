package dev.viewstamped.internal.shard.model;

import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.map.Ownership.Holder;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Pause;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * The status of a group's slots, locks and moves, as reported by one of its replicas.
 *
 * @param number the number of the group
 * @param id its ID, or {@code null} if it has none yet
 * @param directory its copy of the directory, or {@code null} if it has none
 * @param slotVersions the ownership version of each slot, which each move increases, or 0
 * if the group does not serve the slot
 * @param entries the number of entries in its partitioned maps, including those of slots
 * that are moving in or have just moved away
 * @param locks the number of transactions and moves that hold a lock
 * @param oldestLocks the oldest of these locks
 * @param moves the locks on slots that are moving away
 * @param decisions the number of commit decisions that a participant has yet to
 * acknowledge
 * @param backlog the number of pending items that only this group can process
 * @param obstacle why no slot can move to or from the group, as a clause
 * @param pausedFor the ID of the backup for which the group is paused, if any
 * @param retired whether the group has been drained and has retired
 */
public record ShardDescription(int number, @Nullable UUID id, @Nullable GroupDirectory directory, long[] slotVersions,
		long entries, long locks, List<LockSummary> oldestLocks, List<LockSummary> moves, long decisions, long backlog,
		@Nullable String obstacle, @Nullable UUID pausedFor, boolean retired) {

	private static final int LISTED_LOCKS = 10;

	public static ShardDescription of(ShardState state, int number, long backlog) {
		long entries = PartitionedMaps.in(state.tree(PartitionedMaps.TREE))
			.keySet()
			.stream()
			.filter((map) -> !map.startsWith(LibraryNames.PREFIX))
			.mapToLong((map) -> state.tree(map).size())
			.sum();
		List<LockSummary> oldest = state.lockHolders()
			.stream()
			.sorted(Comparator.comparingLong(Holder::opNumber))
			.limit(LISTED_LOCKS)
			.map((holder) -> LockSummary.of(holder, state))
			.toList();
		Pause pause = state.pause();
		return new ShardDescription(number, state.id(), state.directory(),
				(state.obstacle() == null) ? state.ownership().versions() : new long[Partition.SLOTS], entries,
				state.tree(ShardState.LOCKS).size(), oldest, moves(state), state.tree(ShardState.DECISIONS).size(),
				backlog, obstacleToMoves(state, number), (pause != null) ? pause.cut() : null, state.isRetired());
	}

	private static List<LockSummary> moves(ShardState state) {
		Set<Holder> holders = new LinkedHashSet<>();
		for (Cursor cursor = state.ownership().locked().cursor(null, null); cursor.next();) {
			if (Partition.isSlot(cursor.key())) {
				holders.add(Holder.decode(cursor.value()));
			}
		}
		return holders.stream().map((holder) -> LockSummary.of(holder, state)).toList();
	}

	private static @Nullable String obstacleToMoves(ShardState state, int number) {
		if (state.isAlone() || state.isRetired()) {
			return null;
		}
		Deferral obstacle = state.obstacleToTransactions();
		if (obstacle != null) {
			return obstacle.reason();
		}
		return state.hasUnfinishedJob() ? "group %s has an unfinished index or migration".formatted(number)
				: state.stall();
	}

	public int slots() {
		return (int) Arrays.stream(this.slotVersions).filter((version) -> version > 0).count();
	}

	/**
	 * A lock that a transaction or a slot move holds, summarized for operators.
	 *
	 * @param command the name of the command that holds it
	 * @param coordinator the number of the coordinator's group, which is the target of a
	 * move
	 * @param since when the lock was granted
	 * @param move whether it covers slots that are moving away, as opposed to partitions
	 * @param size the number of partitions or slots
	 */
	public record LockSummary(String command, int coordinator, Instant since, boolean move, int size) {

		static LockSummary of(Holder holder, ShardState state) {
			Lock lock = Objects.requireNonNull(state.lock(holder.attempt()));
			return new LockSummary(lock.command(), lock.coordinator(), Instant.ofEpochSecond(0, holder.timeNanos()),
					lock.locksSlots(), lock.prefixes().size());
		}

	}

}
