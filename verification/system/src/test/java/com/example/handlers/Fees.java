package com.example.handlers;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedName;
import org.springframework.stereotype.Service;

@Service
class Fees {

	private final Accounts accounts;

	Fees(Accounts accounts) {
		this.accounts = accounts;
	}

	@ReplicatedCommand
	long charge(ChargeFee command) {
		return this.accounts.add(command.account(), -command.cents());
	}

	@ReplicatedName("fees.charge")
	record ChargeFee(String account, long cents) implements Command<Long> {
	}

}
