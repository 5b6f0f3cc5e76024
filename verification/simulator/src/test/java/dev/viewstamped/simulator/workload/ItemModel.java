package dev.viewstamped.simulator.workload;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.viewstamped.simulator.workload.Items.Item;
import dev.viewstamped.simulator.workload.Items.Put;
import dev.viewstamped.simulator.workload.Items.Remove;
import dev.viewstamped.simulator.workload.Items.Retag;
import org.jspecify.annotations.Nullable;

/**
 * Immutable model of the state of {@link Items}. It has no indexes and no background
 * work, and never removes an expired item.
 *
 * @param slots the items, by key
 * @param payments the number of payments
 */
public record ItemModel(SortedMap<Integer, Slot> slots, long payments) {

	public static final ItemModel EMPTY = new ItemModel(new TreeMap<>(), 0);

	private static final long NEVER = Long.MAX_VALUE;

	/**
	 * Return the items that are visible at a time, in the order of their keys.
	 */
	public List<Item> visibleAt(long nanos) {
		return this.slots.values().stream().filter((slot) -> nanos < slot.expiryNanos()).map(Slot::item).toList();
	}

	/**
	 * Return the number of items that never expire.
	 */
	int permanent() {
		return visibleAt(NEVER - 1).size();
	}

	/**
	 * Return the keys of the items that have a name at a time.
	 */
	public List<Integer> owners(@Nullable Integer name, long nanos) {
		return visibleAt(nanos).stream()
			.filter((item) -> name != null && name.equals(item.name()))
			.map(Item::key)
			.toList();
	}

	/**
	 * Return the state after a successful command that changes an item.
	 */
	public ItemModel after(Object command, long nanos, int level) {
		SortedMap<Integer, Slot> next = new TreeMap<>(this.slots);
		if (command instanceof Put put) {
			next.put(put.key(),
					new Slot(put.item(level), (put.timeToLiveNanos() > 0) ? nanos + put.timeToLiveNanos() : NEVER));
		}
		else if (command instanceof Retag retag) {
			next.computeIfPresent(retag.key(),
					(key, slot) -> new Slot(slot.item().withTags(retag.tags()), slot.expiryNanos()));
		}
		else {
			next.remove(((Remove) command).key());
		}
		return new ItemModel(next, this.payments);
	}

	public ItemModel afterPayment() {
		return new ItemModel(this.slots, this.payments + 1);
	}

	/**
	 * An item and the time from which it is invisible.
	 */
	record Slot(Item item, long expiryNanos) {
	}

}
