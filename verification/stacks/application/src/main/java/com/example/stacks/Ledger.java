package com.example.stacks;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Component;

/**
 * Counts how often each number has been appended.
 */
@Component
public class Ledger {

	private final ReplicatedMap<Integer, Integer> counts;

	public Ledger(ReplicatedState state) {
		this.counts = state.map("counts", Integer.class, Integer.class);
	}

	@ReplicatedCommand
	public Integer append(Append command) {
		int count = Objects.requireNonNullElse(this.counts.get(command.number()), 0) + 1;
		this.counts.put(command.number(), count);
		return count;
	}

	@ReplicatedQuery
	public String entries(Entries query) {
		return this.counts.entries().map(Map.Entry::toString).collect(Collectors.joining(" "));
	}

	public record Append(int number) implements Command<Integer> {
	}

	public record Entries() implements Query<String> {
	}

}
