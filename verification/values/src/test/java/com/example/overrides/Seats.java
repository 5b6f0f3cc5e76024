package com.example.overrides;

import dev.viewstamped.ReplicatedCommand;

import org.springframework.stereotype.Service;

/**
 * A bean whose handler takes arguments, and which therefore has a proxy.
 */
@Service
class Seats {

	@ReplicatedCommand("seats.hold")
	String hold(String seat) {
		return "held " + seat;
	}

}
