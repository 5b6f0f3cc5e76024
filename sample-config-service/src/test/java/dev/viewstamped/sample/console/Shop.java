package dev.viewstamped.sample.console;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

/**
 * A bean that gives the console what the sample does not have: indexes, migrations, and
 * timers and events that fail until the order is paid.
 */
class Shop {

	static final String MARKUP = "<b id=markup>bold</b>";

	/** The orders whose confirmation has been sent, by any replica in this JVM. */
	static final Set<String> confirmed = ConcurrentHashMap.newKeySet();

	/** The orders whose timers and events succeed. */
	static final Set<String> paid = ConcurrentHashMap.newKeySet();

	private final ReplicatedMap<String, Order> orders;

	private final ReplicatedMap<String, String> shipments;

	private final ReplicatedMap<BigDecimal, Amounts> prices;

	Shop(ReplicatedState state) {
		this.orders = state.map("orders", String.class, Order.class).migrate("to-cents", 1, (id, order) -> order);
		this.orders.index("customer", String.class, Order::customer);
		this.orders.uniqueIndex("number", String.class, Order::id);
		this.shipments = state.map("shop/shipments", String.class, String.class);
		this.prices = state.map("prices", BigDecimal.class, Amounts.class);
	}

	@ReplicatedCommand("shop.import")
	void importOrders(ImportOrders command, CommandContext context) {
		List<String> customers = List.of(MARKUP, "Ada Lovelace", "Barbara Liskov", "Brian Oki", "James Cowling");
		for (int i = 0; i < command.count(); i++) {
			String id = "A-" + (1000 + i);
			this.orders.put(id, new Order(id, customers.get(i % customers.size()), 1250 + 315L * i));
		}
		context.schedule(context.time().plus(Duration.ofHours(3)), new Ship("A-1001"));
		this.prices.put(new BigDecimal("1.50"),
				new Amounts(new BigDecimal("12345678901234567.89"), new BigDecimal("19.90"), Long.MAX_VALUE));
	}

	@ReplicatedCommand("shop.place")
	void place(PlaceOrder command, CommandContext context) {
		context.schedule(context.time(), new Ship(command.order()));
		context.publish(new OrderPlaced(command.order()));
	}

	@ReplicatedCommand("shop.ship")
	void ship(Ship command) {
		checkPaid(command.order());
		this.shipments.put(command.order(), "shipped", Duration.ofDays(30));
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "shop.confirm", maxAttempts = 1)
	void confirm(OrderPlaced event) {
		checkPaid(event.order());
		confirmed.add(event.order());
	}

	private static void checkPaid(String order) {
		if (!paid.contains(order)) {
			throw new IllegalStateException("The order " + order + " has not been paid");
		}
	}

	record Order(String id, String customer, long cents) {

	}

	record Amounts(BigDecimal total, BigDecimal price, long count) {

	}

	record ImportOrders(int count) implements Command<Void> {

	}

	record PlaceOrder(String order) implements Command<Void> {

	}

	record Ship(String order) implements Command<Void> {

	}

	record OrderPlaced(String order) {

	}

}
