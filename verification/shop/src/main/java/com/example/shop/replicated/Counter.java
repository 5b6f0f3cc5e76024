package com.example.shop.replicated;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.stereotype.Service;

/**
 * A counter in the replicated state. It returns no number twice unless a write is lost.
 */
@Service
class Counter {

	private final ReplicatedValue<Long> value;

	Counter(ReplicatedState state) {
		this.value = state.value("counter", Long.class, 0L);
	}

	@ReplicatedCommand("counter.increment")
	public long increment() {
		this.value.set(this.value.get() + 1);
		return this.value.get();
	}

	@ReplicatedQuery("counter.get")
	public long get() {
		return this.value.get();
	}

}
