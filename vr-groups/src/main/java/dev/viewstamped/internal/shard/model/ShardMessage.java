package dev.viewstamped.internal.shard.model;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateSize;
import org.jspecify.annotations.Nullable;

/**
 * A command or query that a group receives from a member of any group. They are ordinary
 * requests, so the replication protocol has no message for transactions.
 *
 * @param <R> the type of the reply
 */
public sealed interface ShardMessage<R> {

	/**
	 * Asks a participant to lock partitions or slots, which is the prepare phase of the
	 * two-phase commit. It is sent at most once for each attempt and group.
	 *
	 * @param attempt the ID of the attempt
	 * @param coordinator the number of the coordinator's group
	 * @param coordinatorId the ID of that group
	 * @param command the name of the command, for operators
	 * @param turns the number of commands that share the lock
	 * @param prefixes the prefixes of the partitions, or of the slots
	 * @param ageNanos how long the call has been trying. Older calls get a lock first. It
	 * is a duration, because the clocks of the groups differ
	 * @param need the quota to reserve, if an earlier attempt of the call was deferred
	 * because its lock had reserved too little
	 */
	record Lock(UUID attempt, int coordinator, UUID coordinatorId, String command, int turns, List<byte[]> prefixes,
			long ageNanos, @Nullable Need need) implements ShardMessage<Grant> {

		public boolean locksSlots() {
			return Partition.isSlot(this.prefixes.getFirst());
		}

	}

	/**
	 * The space that a participant should reserve in its state quota for a transaction.
	 *
	 * @param bytes the bytes needed in each separately limited part of the state
	 * @param removesEntries whether the command removes an entry of the application, and
	 * may therefore exceed the quota slightly
	 */
	record Need(long[] bytes, boolean removesEntries) {

		public static Need of(StateGrowth growth) {
			return new Need(growth.size().toArray(), growth.removesEntries());
		}

		public StateGrowth growth() {
			return new StateGrowth(StateSize.of(this.bytes), this.removesEntries);
		}

	}

	/**
	 * A participant's reply when it grants a {@link Lock}.
	 *
	 * @param opNumber the op-number of the log entry that granted the lock. With the
	 * participant's ID, it is what Oki and Liskov (1988) call a <em>pset</em> entry
	 * @param timeNanos the time of the lock on the participant's clock
	 * @param excerpt the locked entries that are small enough to be sent with this reply
	 * @param quotaBytes the participant's state quota
	 * @param usedBytes the usage of each separately limited part of the state, without
	 * transactions in progress
	 * @param roomBytes how much the commands under the lock may add to each such part
	 * @param slotVersion the highest ownership version among the slots that the lock
	 * affects
	 */
	record Grant(long opNumber, long timeNanos, Excerpt excerpt, long quotaBytes, long[] usedBytes, long[] roomBytes,
			long slotVersion) {
	}

	/**
	 * Applies the changes of a committed transaction.
	 *
	 * @param attempt the ID of the attempt
	 * @param opNumber the op-number of the lock
	 * @param sequence the number of Commits that precede it under this lock
	 * @param last whether it also releases the lock
	 * @param changes the {@link RawEntries}
	 * @param indexes for each map with changes, the indexes that the coordinator has
	 * updated. The participant marks the map's other indexes as stale
	 */
	record Commit(UUID attempt, long opNumber, int sequence, boolean last, byte[] changes,
			Map<String, List<String>> indexes) implements ShardMessage<Boolean> {
	}

	/**
	 * Releases the lock of a transaction attempt that has no more changes for this group.
	 *
	 * @param attempt the ID of the attempt
	 * @param commits the number of Commits that must be applied before the release
	 */
	record Release(UUID attempt, int commits) implements ShardMessage<Boolean> {
	}

	/**
	 * Asks the coordinator whether a lock may be released.
	 *
	 * @param attempt the ID of the attempt
	 * @param participant the number of the group that asks
	 */
	record Resolve(UUID attempt, int participant) implements ShardMessage<Boolean> {
	}

	/**
	 * Deletes the records of commit decisions that the participants have acknowledged.
	 */
	record Forget(List<byte[]> decisions) implements ShardMessage<Boolean> {
	}

	/**
	 * Query for locked entries.
	 *
	 * @param attempt the ID of the attempt
	 * @param opNumber the op-number of its lock
	 * @param tree the name of the tree
	 * @param ranges the keys, in the order in which to read them
	 * @param maxBytes the size at which the reply ends, after at least one entry
	 */
	record Fetch(UUID attempt, long opNumber, String tree, List<KeyRange> ranges,
			int maxBytes) implements ShardMessage<Chunk> {
	}

	/**
	 * The reply to {@link Fetch}. Its format is binary, because a single value may almost
	 * fill a reply.
	 *
	 * @param entries the {@link RawEntries}
	 * @param resumeAfter the last key, or {@code null} if no entry follows it
	 */
	record Chunk(byte[] entries, byte @Nullable [] resumeAfter) {
	}

	/**
	 * Asks the owner of slots which of them fit into the size limit of one move.
	 */
	record Measure(int[] slots) implements ShardMessage<int[]> {
	}

	/**
	 * Makes the group that receives slots execute the next step of the move, as a log
	 * entry. The reply says whether the step is complete.
	 *
	 * @param attempt the ID of the move
	 */
	record Advance(UUID attempt) implements ShardMessage<Boolean> {
	}

	/**
	 * Removes some entries of slots that the group does not own. The reply says whether
	 * there were any.
	 */
	record Sweep() implements ShardMessage<Boolean> {
	}

	/**
	 * Adds a group to the directory in group 0, or updates its entry.
	 *
	 * @param group the entry
	 * @param claim what the sender knows about its group
	 * @param cut the backup that the group was restored from, if any
	 */
	record Register(ShardEntry group, Claim claim, @Nullable UUID cut) implements ShardMessage<GroupDirectory> {

		/**
		 * What the sender of a registration knows about its group.
		 */
		public enum Claim {

			/** The group has never stored a directory. */
			NEW,

			/** The group is already in the directory, so it must not be added again. */
			LISTED,

			/**
			 * The sender is not the primary, and only checks if its group number is
			 * taken.
			 */
			UNKNOWN

		}

	}

	/**
	 * Stores a copy of the directory.
	 */
	record Store(GroupDirectory directory) implements ShardMessage<Boolean> {
	}

	/**
	 * Marks a group as draining in the directory.
	 */
	record Drain(int number) implements ShardMessage<GroupDirectory> {
	}

	/**
	 * Marks a draining group as retired, if it has no slots or pending work left.
	 */
	record Retire() implements ShardMessage<Boolean> {
	}

	/**
	 * Removes a retired group from the directory.
	 */
	record Leave(int number, UUID id) implements ShardMessage<Boolean> {
	}

	/**
	 * Stops a group from granting locks and deciding transactions, so that all groups can
	 * be backed up consistently. The group stores this record while the pause lasts.
	 *
	 * @param cut the ID of the backup
	 * @param maxMillis the time after which the group resumes by itself
	 */
	record Pause(UUID cut, long maxMillis) implements ShardMessage<Boolean> {
	}

	/**
	 * Lets a group that was paused for a backup take part in transactions again.
	 */
	record Resume(UUID cut) implements ShardMessage<Boolean> {
	}

	/**
	 * Carries a query of an optional library feature from one group to another.
	 *
	 * @param query the query, in a format that the feature defines
	 */
	record FeatureQuery(byte[] query) implements ShardMessage<byte[]> {
	}

	/**
	 * Query for a group's slots and locks. It is the only message that a client may send.
	 */
	record Describe() implements ShardMessage<ShardDescription> {
	}

}
