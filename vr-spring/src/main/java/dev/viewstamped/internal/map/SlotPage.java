package dev.viewstamped.internal.map;

import java.util.BitSet;
import java.util.List;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;

/**
 * Chooses the slots for one page of {@code queryAllInPages}, by the size of their
 * entries. Pages consist of whole slots, because slots move between groups as a whole, so
 * the caller only has to track which slots it has read.
 */
public final class SlotPage {

	private static final int MAX_BYTES = 1024 * 1024;

	private SlotPage() {
	}

	/**
	 * Return the first of the given slots that fit into a page, and at least one.
	 */
	public static BitSet first(BitSet slots, StateView view) {
		List<PartitionTree> maps = PartitionTree.in(view::tree).stream().filter((tree) -> !tree.derived()).toList();
		BitSet page = new BitSet();
		long bytes = 0;
		for (int slot = slots.nextSetBit(0); slot >= 0 && bytes <= MAX_BYTES; slot = slots.nextSetBit(slot + 1)) {
			for (PartitionTree map : maps) {
				Cursor cursor = KeyRange.startingWith(map.start(Partition.slotPrefix(slot)))
					.cursor(view.tree(map.name()));
				while (bytes <= MAX_BYTES && cursor.next()) {
					bytes += cursor.key().length + cursor.value().length;
				}
			}
			page.set(slot, bytes <= MAX_BYTES || page.isEmpty());
		}
		return page;
	}

}
