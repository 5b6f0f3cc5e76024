package com.example.testing;

import java.time.Duration;
import java.util.Optional;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

@Service
class SeatHolds {

	private final ReplicatedMap<String, String> holds;

	private final CommandContext context;

	private final Mailer mailer;

	SeatHolds(ReplicatedState state, CommandContext context, Mailer mailer) {
		this.holds = state.map("holds", String.class, String.class);
		this.context = context;
		this.mailer = mailer;
	}

	@ReplicatedCommand("holds.hold")
	public void hold(String seat, String customer) {
		this.holds.put(seat, customer);
		this.context.schedule(this.context.time().plus(Duration.ofHours(24)), new Release(seat));
	}

	@ReplicatedQuery("holds.holder")
	public Optional<String> holder(String seat) {
		return Optional.ofNullable(this.holds.get(seat));
	}

	@ReplicatedCommand("holds.release")
	void release(Release command) {
		this.context.publish(new Released(command.seat(), this.holds.get(command.seat())));
		this.holds.remove(command.seat());
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "holds.mail")
	void mail(Released event) {
		this.mailer.send(event.customer(), "Seat " + event.seat() + " is no longer held");
	}

	record Release(String seat) implements Command<Void> {
	}

	record Released(String seat, String customer) {
	}

}
