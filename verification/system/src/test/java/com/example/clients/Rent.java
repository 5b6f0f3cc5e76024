package com.example.clients;

import com.example.handlers.Transfers;

import org.springframework.stereotype.Service;

@Service
class Rent {

	private final Transfers transfers;

	Rent(Transfers transfers) {
		this.transfers = transfers;
	}

	void pay(String tenant) {
		this.transfers.transfer(tenant, "landlord", 90_000, "rent");
	}

}
