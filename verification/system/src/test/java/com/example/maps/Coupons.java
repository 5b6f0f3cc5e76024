package com.example.maps;

import java.time.Duration;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.stereotype.Service;

@Service
class Coupons {

	private final ReplicatedValue<Long> issued;

	private final ReplicatedMap<Long, String> owners;

	Coupons(ReplicatedState state) {
		this.issued = state.value("coupons-issued", Long.class, 0L);
		this.owners = state.map("coupon-owners", Long.class, String.class);
	}

	@ReplicatedCommand("coupons.issue")
	public long issue(String customer, Duration validity) {
		long number = this.issued.get() + 1;
		this.issued.set(number);
		this.owners.put(number, customer, validity);
		return number;
	}

	@ReplicatedCommand("coupons.redeem")
	public boolean redeem(long number) {
		boolean valid = this.owners.containsKey(number);
		this.owners.remove(number);
		return valid;
	}

}
