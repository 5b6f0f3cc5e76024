package com.example.database;

import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.stereotype.Service;

@Service
class Sales {

	private final ReplicatedValue<Long> total;

	Sales(ReplicatedState state) {
		this.total = state.value("sales", Long.class, 0L);
	}

	@ReplicatedCommand("sales.count")
	public void count(@IdempotencyKey String order) {
		this.total.set(this.total.get() + 1);
	}

	@ReplicatedQuery("sales.total")
	public long total() {
		return this.total.get();
	}

}
