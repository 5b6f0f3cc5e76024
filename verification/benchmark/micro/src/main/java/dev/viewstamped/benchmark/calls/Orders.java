package dev.viewstamped.benchmark.calls;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

/**
 * The same command in each style that {@link CallCosts} compares.
 */
class Orders {

	private final ReplicatedMap<Long, Order> plain;

	private final ReplicatedMap<Long, Order> indexed;

	private final ReplicatedMap<Long, Order> unique;

	Orders(ReplicatedState state) {
		this.plain = state.map("plain", Long.class, Order.class);
		this.indexed = state.map("indexed", Long.class, Order.class);
		this.indexed.index("customer", String.class, Order::customer);
		this.unique = state.map("unique", Long.class, Order.class);
		this.unique.uniqueIndex("number", Long.class, Order::number);
	}

	@ReplicatedCommand("orders.plain")
	public void place(long id, String customer, long number) {
		this.plain.put(id, Order.of(customer, number));
	}

	@ReplicatedCommand("orders.indexed")
	public void placeIndexed(long id, String customer, long number) {
		this.indexed.put(id, Order.of(customer, number));
	}

	@ReplicatedCommand("orders.unique")
	public void placeUnique(long id, String customer, long number) {
		this.unique.put(id, Order.of(customer, number));
	}

	/**
	 * A bean of its own, so that it has no proxy.
	 */
	static class RecordHandler {

		private final ReplicatedMap<Long, Order> orders;

		RecordHandler(ReplicatedState state) {
			this.orders = state.map("records", Long.class, Order.class);
		}

		@ReplicatedCommand("orders.record")
		void place(PlaceOrder command) {
			this.orders.put(command.id(), Order.of(command.customer(), command.number()));
		}

	}

	record PlaceOrder(long id, String customer, long number) implements Command<Void> {
	}

	record Order(String customer, long number, String item) {

		static Order of(String customer, long number) {
			return new Order(customer, number, "Two tickets for the evening show, row 12");
		}

	}

}
