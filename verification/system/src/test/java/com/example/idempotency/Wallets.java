package com.example.idempotency;

import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

@Service
class Wallets {

	private final ReplicatedMap<String, Long> balances;

	Wallets(ReplicatedState state) {
		this.balances = state.map("balances", String.class, Long.class);
	}

	@ReplicatedCommand("wallets.top-up")
	public long topUp(@IdempotencyKey String key, String wallet, long cents) {
		long balance = this.balances.getOrDefault(wallet, 0L) + cents;
		this.balances.put(wallet, balance);
		return balance;
	}

}
