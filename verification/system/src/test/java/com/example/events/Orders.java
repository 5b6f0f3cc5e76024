package com.example.events;

import java.util.Map;
import java.util.stream.Collectors;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Component;

record PlaceOrder(String id, String customer) implements Command<Void> {

}

record OrderPlaced(String id, String customer) {

}

record AllOrders() implements Query<Map<String, String>> {

}

@Component
class Orders {

	private final ReplicatedMap<String, String> orders;

	Orders(ReplicatedState state) {
		this.orders = state.map("orders", String.class, String.class);
	}

	@ReplicatedCommand("orders.place")
	void place(PlaceOrder command, CommandContext context) {
		this.orders.put(command.id(), command.customer());
		context.publish(new OrderPlaced(command.id(), command.customer()));
	}

	@ReplicatedQuery("orders.all")
	Map<String, String> all(AllOrders query) {
		return this.orders.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

}
