package com.example.handlers;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.web.server.ResponseStatusException;

@Service
class Accounts {

	private final ReplicatedMap<String, Long> balances;

	Accounts(ReplicatedState state) {
		this.balances = state.map("balances", String.class, Long.class);
	}

	@ReplicatedCommand("accounts.add")
	public long add(String account, long cents) {
		long balance = balance(account) + cents;
		if (balance < 0) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, account + " would be overdrawn");
		}
		this.balances.put(account, balance);
		return balance;
	}

	@ReplicatedQuery("accounts.balance")
	public long balance(String account) {
		Long balance = this.balances.get(account);
		return (balance != null) ? balance : 0;
	}

}
