package com.example.shop.replicated;

import java.util.Optional;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.stereotype.Service;
import org.springframework.util.Assert;

/**
 * A counter in the replicated state. It returns no number twice unless a write is lost.
 */
@Service
class Counter {

	private final ReplicatedValue<Long> value;

	private final boolean broken;

	Counter(ReplicatedState state, Optional<BrokenRelease> brokenRelease) {
		this.broken = brokenRelease.isPresent();
		this.value = state.value("counter", Long.class, 0L);
	}

	@ReplicatedCommand("counter.increment")
	public long increment() {
		Assert.state(!this.broken, "This release is broken");
		this.value.set(this.value.get() + 1);
		return this.value.get();
	}

	@ReplicatedQuery("counter.get")
	public long get() {
		return this.value.get();
	}

}
