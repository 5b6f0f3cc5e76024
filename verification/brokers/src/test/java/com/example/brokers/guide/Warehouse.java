package com.example.brokers.guide;

import java.util.Map;
import java.util.stream.Collectors;

import dev.viewstamped.Command;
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

	private final ReplicatedMap<String, Integer> counts;

	private final CommandContext context;

	Warehouse(ReplicatedState state, CommandContext context) {
		this.context = context;
		this.counts = state.map("counts", String.class, Integer.class);
	}

	@ReplicatedCommand("warehouse.add")
	public void add(String article) {
		if (article.endsWith(DAMAGED)) {
			throw new DamagedException(article);
		}
		this.counts.put(article, this.counts.getOrDefault(article, 0) + 1);
		this.context.publish(new Received(article));
	}

	@ReplicatedCommand("warehouse.sweep")
	void sweep(Sweep command) throws InterruptedException {
		Thread.sleep(50);
	}

	@ReplicatedQuery("warehouse.counts")
	Map<String, Integer> counts(Counts query) {
		return this.counts.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

	/**
	 * A slow command, with which a test overloads the group.
	 */
	@ReplicatedName("warehouse.sweep")
	public record Sweep() implements Command<Void> {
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
