package com.example.demo;

import java.time.Duration;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.web.server.ResponseStatusException;

@Service
class Seats {

	private final ReplicatedMap<String, String> holds;

	private final CommandContext context;

	Seats(ReplicatedState state, CommandContext context) {
		this.holds = state.map("holds", String.class, String.class);
		this.context = context;
	}

	@ReplicatedCommand("seats.hold")
	public void hold(String seat, String customer) {
		if (this.holds.containsKey(seat)) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "Seat " + seat + " is taken");
		}
		this.holds.put(seat, customer, Duration.ofMinutes(15));
		this.context.publish(new SeatHeld(seat, customer));
	}

	@ReplicatedEventListener(id = "seats.mail", delivery = Delivery.ONE_INSTANCE)
	void mail(SeatHeld event) {
		System.out.println("Mail to " + event.customer() + ": we are holding seat " + event.seat());
	}

	record SeatHeld(String seat, String customer) {
	}

}
