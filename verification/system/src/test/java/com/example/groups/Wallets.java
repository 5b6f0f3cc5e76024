package com.example.groups;

import dev.viewstamped.CommandContext;
import dev.viewstamped.EventContext;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Component;

@Component
class Wallets {

	private final PartitionedMap<String, Long> eventCounts;

	private final CommandContext context;

	private final Statements statements;

	Wallets(ReplicatedState state, CommandContext context, Statements statements) {
		this.eventCounts = state.partitionedMap("event-counts", String.class, Long.class);
		this.context = context;
		this.statements = statements;
	}

	@ReplicatedCommand("wallets.pay")
	public void pay(@PartitionKey String from, @PartitionKey String to, long cents) {
		book(from, -cents);
		book(to, cents);
	}

	private void book(String wallet, long cents) {
		long number = this.eventCounts.merge(wallet, 1L, Long::sum);
		this.context.publish(new Booked(wallet, number, cents));
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "wallets.report")
	public void report(Booked event, EventContext context) {
		this.statements.receive(context.id(), event);
	}

	record Booked(String wallet, long number, long cents) {
	}

}
