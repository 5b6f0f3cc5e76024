package com.example.events;

import dev.viewstamped.EventContext;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

@Component
class Confirmations {

	private static final Logger logger = LoggerFactory.getLogger(Confirmations.class);

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "orders.confirm", maxAttempts = 20)
	void send(OrderPlaced order, EventContext context) {
		logger.info("Mail {} to {}: we have your order {}", context.id(), order.customer(), order.id());
	}

}
