package com.example.events;

import java.time.Duration;
import java.util.Optional;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.springframework.stereotype.Component;

record Expire(String seat) implements Command<Void> {

}

@Component
class Reservations {

	private final ReplicatedMap<String, String> reservations;

	private final CommandContext context;

	Reservations(ReplicatedState state, CommandContext context) {
		this.reservations = state.map("reservations", String.class, String.class);
		this.context = context;
	}

	@ReplicatedCommand("reservations.reserve")
	public boolean reserve(String seat, String customer, Duration time) {
		if (this.reservations.containsKey(seat)) {
			return false;
		}
		this.reservations.put(seat, customer);
		this.context.schedule(this.context.time().plus(time), new Expire(seat));
		return true;
	}

	@ReplicatedCommand(value = "reservations.expire", timerAttempts = 3, timerBackoff = "10s")
	void expire(Expire command) {
		this.reservations.remove(command.seat());
	}

	@ReplicatedQuery("reservations.find")
	public Optional<String> find(String seat) {
		return Optional.ofNullable(this.reservations.get(seat));
	}

}
