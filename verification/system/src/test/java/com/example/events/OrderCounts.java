package com.example.events;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.Command;
import dev.viewstamped.EventContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;

import org.springframework.stereotype.Component;

/**
 * Sends the same command from listeners of both kinds, with the event's ID as its key.
 */
@Component
class OrderCounts {

	/** The results that the listeners have received. */
	static final List<Long> results = new CopyOnWriteArrayList<>();

	private final ReplicatedMap<String, Long> counts;

	private final VrOperations vr;

	OrderCounts(ReplicatedState state, VrOperations vr) {
		this.counts = state.map("order-counts", String.class, Long.class);
		this.vr = vr;
	}

	@ReplicatedEventListener(id = "order-counts", delivery = Delivery.ONE_INSTANCE)
	void atOneInstance(OrderPlaced event, EventContext context) {
		results.add(this.vr.execute(new CountOrder(context.id(), event.customer())));
	}

	@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
	void atEveryInstance(OrderPlaced event, EventContext context) {
		results.add(this.vr.execute(new CountOrder(context.id(), event.customer())));
	}

	@ReplicatedCommand("orders.count")
	long count(CountOrder command) {
		long count = this.counts.getOrDefault(command.customer(), 0L) + 1;
		this.counts.put(command.customer(), count);
		return count;
	}

	record CountOrder(@IdempotencyKey UUID key, String customer) implements Command<Long> {

	}

}
