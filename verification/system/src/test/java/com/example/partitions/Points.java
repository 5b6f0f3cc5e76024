package com.example.partitions;

import java.util.List;

import dev.viewstamped.CommandContext;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.UsesGlobalState;

import org.springframework.stereotype.Service;

@Service
public class Points {

	final ReplicatedMap<String, Long> old;

	final PartitionedMap<String, Long> points;

	private final CommandContext context;

	Points(ReplicatedState state, CommandContext context) {
		this.old = state.map("points", String.class, Long.class);
		this.points = state.partitionedMap("customer-points", String.class, Long.class);
		this.context = context;
	}

	@ReplicatedCommand("points.add")
	@UsesGlobalState
	public void add(@PartitionKey String customer, long amount) {
		boolean useOld = this.context.level() < 1 || this.old.containsKey(customer);
		(useOld ? this.old : this.points).merge(customer, amount, Long::sum);
	}

	@ReplicatedQuery("points.of")
	@UsesGlobalState
	public long of(@PartitionKey String customer) {
		return this.old.getOrDefault(customer, this.points.getOrDefault(customer, 0L));
	}

	@ReplicatedQuery("points.unmoved")
	public List<String> unmoved() {
		return this.old.keys().limit(500).toList();
	}

	@ReplicatedCommand("points.move")
	@UsesGlobalState
	public boolean move(@PartitionKey List<String> customers) {
		if (this.context.level() < 1) {
			return false;
		}
		for (String customer : customers) {
			// Read it here, because it may have changed or moved since the query
			Long value = this.old.get(customer);
			if (value != null) {
				this.points.put(customer, value);
				this.old.remove(customer);
			}
		}
		return true;
	}

}
