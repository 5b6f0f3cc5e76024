package com.example.overrides;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;

import org.springframework.stereotype.Service;

/**
 * A bean whose handler takes a command object, and which therefore has no proxy.
 */
@Service
class Refunds {

	@ReplicatedCommand
	String refund(Refund command) {
		return "refunded " + command.seat();
	}

	record Refund(String seat) implements Command<String> {
	}

}
