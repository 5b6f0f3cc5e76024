package com.example.brokers.guide;

import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import org.springframework.stereotype.Service;

@Service
class Stock {

	private final ReplicatedMap<String, Long> offsets;

	private final Warehouse warehouse;

	Stock(ReplicatedState state, Warehouse warehouse) {
		this.offsets = state.map("offsets", String.class, Long.class);
		this.warehouse = warehouse;
	}

	@ReplicatedCommand("stock.receive-record")
	public void receive(String partition, long offset, String article) {
		if (offset > this.offsets.getOrDefault(partition, -1L)) {
			this.offsets.put(partition, offset);
			this.warehouse.add(article);
		}
	}

	@ReplicatedCommand("stock.receive-message")
	public void receive(@IdempotencyKey String messageId, String article) {
		this.warehouse.add(article);
	}

}
