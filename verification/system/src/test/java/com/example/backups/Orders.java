package com.example.backups;

import java.time.Instant;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.stereotype.Service;

/**
 * The service whose state is in {@code orders-1.4.vrbackup}. The backup has 25 orders,
 * each with its timer and its undelivered event.
 */
@Service
class Orders {

	private final ReplicatedMap<String, Order> orders;

	private final ReplicatedMap<Integer, String> products;

	private final ReplicatedValue<String> lastProduct;

	private final CommandContext context;

	Orders(ReplicatedState state, CommandContext context) {
		this.context = context;
		this.orders = state.map("orders", String.class, Order.class);
		this.products = state.map("products", Integer.class, String.class);
		this.lastProduct = state.value("last-product", String.class, "");
	}

	@ReplicatedCommand("orders.place")
	public void place(String id, String product) {
		this.orders.put(id, new Order(product));
		this.products.put(1, product);
		this.lastProduct.set(product);
		this.context.schedule(Instant.parse("2100-01-01T00:00:00Z"), new Archive(id));
		this.context.publish(new Placed(id));
	}

	@ReplicatedCommand("orders.archive")
	void archive(Archive command) {
		this.orders.remove(command.id());
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "orders.confirm")
	void confirm(Placed event) {
		throw new IllegalStateException("The mail server is down");
	}

	record Order(String product) {
	}

	record Archive(String id) implements Command<Void> {
	}

	record Placed(String id) {
	}

}
