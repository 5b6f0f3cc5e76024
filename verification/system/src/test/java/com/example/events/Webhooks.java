package com.example.events;

import dev.viewstamped.EventContext;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

@Component
class Webhooks {

	private static final Logger logger = LoggerFactory.getLogger(Webhooks.class);

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "orders.notify", orderingKey = "customer",
			concurrency = 32)
	void notify(OrderPlaced order, EventContext context) {
		logger.info("Call {} for {}: order {} was placed", context.id(), order.customer(), order.id());
	}

}
