package com.example.errors;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;

import org.springframework.stereotype.Service;

@Service
class Shows {

	private final ReplicatedMap<String, Integer> sold;

	Shows(ReplicatedState state) {
		this.sold = state.map("sold", String.class, Integer.class);
	}

	@ReplicatedCommand("shows.book")
	public void book(@NotBlank String show, @Positive int seats) {
		int before = this.sold.containsKey(show) ? this.sold.get(show) : 0;
		if (before + seats > 100) {
			throw new SoldOutException(show, 100 - before);
		}
		this.sold.put(show, before + seats);
	}

}
