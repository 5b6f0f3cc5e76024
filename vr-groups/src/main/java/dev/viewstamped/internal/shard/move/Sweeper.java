package dev.viewstamped.internal.shard.move;

import java.util.BitSet;

import dev.viewstamped.internal.map.PartitionTree;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.LockedEntries;
import dev.viewstamped.internal.shard.model.ShardMessage.Sweep;
import dev.viewstamped.internal.shard.model.ShardState;

import org.springframework.util.Assert;

/**
 * Removes the entries of slots that the group does not own. They are left over after a
 * slot has moved away, or after a move into the group was aborted.
 */
public final class Sweeper {

	/** The most entries that one batch removes, to avoid delaying other commands. */
	private static final int MAX_ENTRIES = 512;

	private static final int MAX_KEY_BYTES = 256 * 1024;

	private final ShardContext context;

	/** Whether entries of slots that the group does not own may remain to be removed. */
	private boolean due = true;

	private boolean sweeping;

	public Sweeper(ShardContext context) {
		this.context = context;
	}

	public void schedule() {
		this.due = true;
	}

	public void tick() {
		if (this.due && !this.sweeping) {
			this.due = false;
			this.sweeping = true;
			this.context.messenger().sendToOwnGroup(new Sweep(), this::swept, (_) -> swept(true));
		}
	}

	private void swept(boolean again) {
		this.sweeping = false;
		this.due |= again;
	}

	/**
	 * Remove one batch of entries of slots that the group neither owns nor is importing.
	 * @param importing the slots that are moving in
	 */
	public HandlerResult sweep(BitSet importing, ShardCommand command) {
		BitSet foreign = command.head().ownership().owned();
		foreign.or(importing);
		foreign.flip(0, Partition.SLOTS);
		return command.reply(remove(foreign, command));
	}

	/**
	 * Remove one batch of the entries in the given slots.
	 * @return whether there were any
	 */
	boolean remove(BitSet slots, ShardCommand command) {
		command.markAsMove();
		ShardState head = command.head();
		LockedEntries entries = new LockedEntries(head, this.context.service().plugins());
		int removed = 0;
		int keyBytes = 0;
		for (PartitionTree tree : PartitionTree.in(head::tree)) {
			Cursor cursor = seek(head, tree, slots.nextSetBit(0));
			while (removed < MAX_ENTRIES && keyBytes < MAX_KEY_BYTES && cursor.next()) {
				byte[] key = cursor.key();
				int slot = Partition.at(key, tree.partitionOffset()).slot();
				if (!slots.get(slot)) {
					Assert.state(slot < Partition.SLOTS,
							() -> "'%s' has a key that belongs to no slot".formatted(tree.name()));
					cursor = seek(head, tree, slots.nextSetBit(slot));
					continue;
				}
				tree.set(command.changes(), key, null);
				entries.attachedTo(tree.name(), key)
					.forEach((attached) -> command.set(attached.tree(), attached.key(), null));
				removed++;
				keyBytes += key.length;
			}
		}
		return removed > 0;
	}

	private static Cursor seek(ShardState head, PartitionTree tree, int slot) {
		return head.tree(tree.name())
			.cursor(tree.start(Partition.slotPrefix((slot >= 0) ? slot : Partition.SLOTS)), null);
	}

	public void reset() {
		this.due = true;
		this.sweeping = false;
	}

}
