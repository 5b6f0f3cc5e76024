package dev.viewstamped.simulator.groups;

import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.UsesGlobalState;
import org.jspecify.annotations.Nullable;

/**
 * The part of the application that differs between the releases of
 * {@link ReleaseStoryTests}.
 */
final class Prices {

	static final String MAP = "prices";

	static final String MIGRATION = "mark";

	static final Release PARTITIONED = Release.of(0, Partitioned::new);

	/** Its migration appends a plus sign, so a price shows how often it was migrated. */
	static final Release MIGRATING = Release.of(1, (state) -> {
		Partitioned bean = new Partitioned(state);
		bean.prices.migrate(MIGRATION, 1, (key, price) -> price + "+");
		return bean;
	});

	static final Release MIGRATION_DELETED = Release.of(1, Partitioned::new);

	static final Release GLOBAL = Release.of(0, Global::new);

	static final Release GLOBAL_MIGRATING = Release.of(1, (state) -> {
		Global bean = new Global(state);
		bean.prices.migrate(MIGRATION, 1, (key, price) -> price + "+");
		return bean;
	});

	private Prices() {
	}

	static final class Partitioned {

		private final PartitionedMap<String, String> prices;

		Partitioned(ReplicatedState state) {
			this.prices = state.partitionedMap(MAP, String.class, String.class);
		}

		@ReplicatedCommand
		void set(SetPrice command) {
			command.keys().forEach((key) -> this.prices.compute(key, (same, before) -> command.price()));
		}

		@ReplicatedCommand
		void schedule(SchedulePrice command, CommandContext context) {
			context.schedule(context.time().plusMillis(command.delayMillis()),
					new SetPrice(List.of(command.key()), "scheduled"));
		}

		@ReplicatedCommand
		int level(AskLevel command, CommandContext context) {
			return context.level();
		}

		@ReplicatedQuery
		String get(GetPrice query) {
			return this.prices.getOrDefault(query.key(), "");
		}

	}

	static final class Global {

		private final ReplicatedMap<String, String> prices;

		Global(ReplicatedState state) {
			this.prices = state.map(MAP, String.class, String.class);
		}

		@ReplicatedCommand
		@UsesGlobalState
		void set(SetPrice command) {
			command.keys().forEach((key) -> this.prices.compute(key, (same, before) -> command.price()));
		}

	}

	record SetPrice(@PartitionKey List<String> keys, @Nullable String price) implements Command<Void> {
	}

	record SchedulePrice(@PartitionKey String key, int delayMillis) implements Command<Void> {
	}

	record AskLevel(@PartitionKey List<String> keys) implements Command<Integer> {
	}

	record GetPrice(@PartitionKey String key) implements Query<String> {
	}

}
