package com.example.booking;

import dev.viewstamped.EventContext;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;

import org.springframework.stereotype.Component;

/**
 * Sends a mail for each confirmed order, through the outbox.
 */
@Component
class Confirmations {

	private final Mailer mailer;

	Confirmations(Mailer mailer) {
		this.mailer = mailer;
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "orders.confirmation-mail", maxAttempts = 3)
	void send(OrderConfirmed event, EventContext context) {
		this.mailer.send(context.id(), event.email(), "Your tickets for " + event.title() + ": order " + event.order());
	}

}
