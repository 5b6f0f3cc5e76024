package dev.viewstamped.internal.shard.transaction;

import java.util.BitSet;

import dev.viewstamped.internal.handler.execution.Admission;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.Transaction;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.Ownership.Holder;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.shard.model.ShardState;

/**
 * Decides whether a query can run on the applied state. A locked partition may lack the
 * changes of a transaction that the caller already knows to be committed.
 * <p>
 * A query on one partition waits only for the lock that was held when it arrived.
 * Transactions that lock the partition later are concurrent with it, so it may miss their
 * changes. A query on several partitions could see only part of such a transaction, so it
 * takes locks itself if any of its partitions is locked.
 *
 * @param changes signals that a lock has been released
 * @param number the number of the local group
 */
public record QueryGate(ChangeFeed changes, int number) {

	public Admission admit(Footprint footprint, ShardState applied, long sinceOpNumber) {
		Ownership ownership = applied.ownership();
		boolean single = footprint.partitions().size() == 1 && !footprint.global();
		for (Partition partition : footprint.partitions()) {
			Holder holder = ownership.holderOf(partition.prefix());
			if (ownership.isForeign(partition)) {
				return Admission.of(single ? moved() : needsLocks());
			}
			if (holder != null && !single && sinceOpNumber > 0) {
				return Admission.of(needsLocks());
			}
			if (holder != null && holder.opNumber() <= sinceOpNumber) {
				return afterRelease(holder);
			}
		}
		return Admission.LOCAL;
	}

	/**
	 * Decide whether this group's part of a {@code queryAll} can run now.
	 * @param slots the requested slots, from which those of other groups are cleared
	 */
	public Admission admit(BitSet slots, ShardState applied, long sinceOpNumber) {
		Ownership ownership = applied.ownership();
		slots.and(ownership.owned());
		for (Cursor cursor = ownership.locked().cursor(null, null); cursor.next();) {
			Holder holder = Holder.decode(cursor.value());
			if (slots.get(Partition.slotOf(cursor.key())) && holder.opNumber() <= sinceOpNumber) {
				return afterRelease(holder);
			}
		}
		return slots.isEmpty() ? Admission.of(moved()) : Admission.LOCAL;
	}

	private Admission afterRelease(Holder holder) {
		return new Admission(this.changes.signalFor(ShardState.LOCKS, ShardState.keyOf(holder.attempt())),
				Deferral.busy("a partition in group %s is locked by a command or by a move".formatted(this.number)),
				Transaction.LOCAL);
	}

	private Deferral moved() {
		return Deferral.moved("a partition has moved away from group %s".formatted(this.number));
	}

	private Deferral needsLocks() {
		return new Deferral(Deferral.Kind.NEEDS_LOCKS, "its partitions are locked or belong to several groups", null);
	}

}
