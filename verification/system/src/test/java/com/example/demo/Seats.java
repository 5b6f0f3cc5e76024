package com.example.demo;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

@Service
class Seats {

	private final ReplicatedMap<String, String> holds;

	Seats(ReplicatedState state) {
		this.holds = state.map("holds", String.class, String.class);
	}

	@ReplicatedCommand("seats.hold")
	public boolean hold(String seat, String customer) {
		return this.holds.putIfAbsent(seat, customer) == null;
	}

}
