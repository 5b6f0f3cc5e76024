package com.example.ratelimit;

import java.time.Duration;
import java.time.Instant;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

@Service
class RateLimit {

	private static final Duration REFILL = Duration.ofMinutes(1);

	private static final int BURST = 10;

	static final int MAX_CALLERS = 10_000;

	/** When each caller's bucket is full again. */
	private final ReplicatedMap<String, Instant> fullAt;

	private final CommandContext context;

	RateLimit(ReplicatedState state, CommandContext context) {
		this.fullAt = state.map("rate-limit", String.class, Instant.class);
		this.context = context;
	}

	/** Take a permit, or return how long to wait for one. */
	@ReplicatedCommand("rate-limit.acquire")
	public Duration acquire(String caller) {
		Instant now = this.context.time();
		String bucket = (this.fullAt.containsKey(caller) || this.fullAt.size() < MAX_CALLERS) ? caller : "others";
		Instant before = this.fullAt.get(bucket);
		Instant after = ((before != null) ? before : now).plus(REFILL);
		Instant limit = now.plus(REFILL.multipliedBy(BURST));
		if (after.isAfter(limit)) {
			return Duration.between(limit, after);
		}
		this.fullAt.putUntil(bucket, after, after);
		return Duration.ZERO;
	}

}
