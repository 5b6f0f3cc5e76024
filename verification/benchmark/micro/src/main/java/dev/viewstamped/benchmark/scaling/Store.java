package dev.viewstamped.benchmark.scaling;

import dev.viewstamped.Command;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * The handlers that {@link ScalingCosts} calls. Each command changes a counter.
 */
class Store {

	private final PartitionedMap<Long, Long> partitioned;

	private final ReplicatedMap<Long, Long> global;

	private final int group;

	Store(ReplicatedState state, Environment environment) {
		this.partitioned = state.partitionedMap("partitioned", Long.class, Long.class);
		this.global = state.map("global", Long.class, Long.class);
		this.group = environment.getProperty("vr.groups.number", Integer.class, 0);
	}

	@ReplicatedCommand
	void put(Put command) throws InterruptedException {
		if (command.sleepMillis() > 0) {
			Thread.sleep(command.sleepMillis());
		}
		this.partitioned.merge(command.key(), 1L, Long::sum);
	}

	@ReplicatedCommand
	void put(PutGlobal command) {
		this.global.merge(command.key(), 1L, Long::sum);
	}

	@ReplicatedCommand
	void copy(Copy command) {
		this.partitioned.put(command.to(), this.partitioned.merge(command.from(), 1L, Long::sum));
	}

	@ReplicatedQuery
	int groupOf(GroupOf query) {
		return this.group;
	}

	record Put(@PartitionKey long key, int sleepMillis) implements Command<Void> {
	}

	record PutGlobal(long key) implements Command<Void> {
	}

	record Copy(@PartitionKey long from, @PartitionKey long to) implements Command<Void> {
	}

	record GroupOf(@PartitionKey long key) implements Query<Integer> {
	}

	@EnableAutoConfiguration
	@Import(Store.class)
	static class Application {

	}

}
