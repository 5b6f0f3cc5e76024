package dev.viewstamped.benchmark.orders;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

/**
 * The replicated orders and their handlers.
 */
public class OrderBook {

	private final ReplicatedMap<String, Order> records;

	private final ReplicatedMap<String, MutableOrder> objects;

	/**
	 * Declare the maps.
	 * @param state the replicated state
	 */
	public OrderBook(ReplicatedState state) {
		this.records = state.map("order-records", String.class, Order.class);
		this.objects = state.map("order-objects", String.class, MutableOrder.class);
	}

	@ReplicatedCommand
	Replaced replace(ReplaceLine command) {
		Order stored = this.records.get(command.key());
		Order order = (stored != null) ? stored : Order.of(command.key());
		this.records.put(command.key(), order.withLine(command.index(), command.line()));
		return new Replaced(order.revision(), order.lines().get(command.index()));
	}

	@ReplicatedCommand
	Replaced replaceInPlace(ReplaceLineInPlace command) {
		MutableOrder stored = this.objects.get(command.key());
		MutableOrder order = (stored != null) ? stored : MutableOrder.of(command.key());
		Replaced replaced = new Replaced(order.getRevision(), order.replaceLine(command.index(), command.line()));
		if (stored == null) {
			this.objects.put(command.key(), order);
		}
		return replaced;
	}

}
