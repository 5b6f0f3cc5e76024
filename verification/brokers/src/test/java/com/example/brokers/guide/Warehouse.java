package com.example.brokers.guide;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

/**
 * Counts how often each article has been received.
 */
@Service
public class Warehouse {

	/** The end of the name of an article that is always refused. */
	public static final String DAMAGED = "damaged";

	/** An article that only takes time, with which a test overloads the group. */
	public static final String SLOW = "slow";

	private final ReplicatedMap<String, Integer> counts;

	private final CommandContext context;

	Warehouse(ReplicatedState state, CommandContext context) {
		this.context = context;
		this.counts = state.map("counts", String.class, Integer.class);
	}

	@ReplicatedCommand("warehouse.add")
	public void add(String article) {
		if (article.equals(SLOW)) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
			return;
		}
		if (article.endsWith(DAMAGED)) {
			throw new DamagedException(article);
		}
		this.counts.put(article, this.counts.getOrDefault(article, 0) + 1);
		this.context.publish(new Received(article));
	}

	@ReplicatedQuery("warehouse.counts")
	Map<String, Integer> counts(Counts query) {
		return this.counts.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

	@ReplicatedName("warehouse.counts")
	public record Counts() implements Query<Map<String, Integer>> {
	}

	@SuppressWarnings("serial")
	static class DamagedException extends RuntimeException {

		DamagedException(String article) {
			super(article);
		}

	}

}
