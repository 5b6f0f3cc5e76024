package com.example.maps;

import java.time.Duration;

import dev.viewstamped.CursorPage;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Service;

@Service
class Carts {

	private final ReplicatedMap<Line, Integer> quantities;

	Carts(ReplicatedState state) {
		this.quantities = state.map("cart-lines", Line.class, Integer.class).expireAfter(Duration.ofDays(7));
	}

	@ReplicatedCommand("carts.add")
	public void add(String customer, String item, int quantity) {
		this.quantities.merge(new Line(customer, item), quantity, Integer::sum);
	}

	@ReplicatedQuery("carts.items")
	public CursorPage<Item> items(String customer, @Nullable String cursor) {
		return this.quantities.startingWith(customer).page(cursor, 20, (line, count) -> new Item(line.item(), count));
	}

	record Line(String customer, String item) {
	}

	record Item(String name, int quantity) {
	}

}
