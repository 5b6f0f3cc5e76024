package com.example.data;

import java.util.UUID;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

@Service
public class Orders {

	private final ReplicatedMap<UUID, Order> orders;

	Orders(ReplicatedState state) {
		this.orders = state.map("orders", UUID.class, Order.class);
		this.orders.index("customer", String.class, Order::customer);
	}

	@ReplicatedCommand("orders.save")
	public void save(UUID id, Order order) {
		this.orders.put(id, order);
	}

	@ReplicatedCommand("orders.delete")
	public void delete(UUID id) {
		this.orders.remove(id);
	}

	public ReplicatedMap<UUID, Order> map() {
		return this.orders;
	}

}
