package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import dev.viewstamped.internal.group.Partitioning;
import dev.viewstamped.internal.shard.ShardEntry;
import dev.viewstamped.internal.shard.ShardLink;
import dev.viewstamped.internal.shard.ShardLinks;
import dev.viewstamped.internal.shard.ShardStatistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;

/**
 * Binds the meters of transactions, slots and groups.
 */
final class PartitionMeters {

	private PartitionMeters() {
	}

	static void bind(MeterRegistry registry, Partitioning partitioning) {
		Gauge.builder("vr.groups.reachable", partitioning, PartitionMeters::reachableGroups)
			.description("Groups whose primary this instance can reach, including its own")
			.register(registry);
		ShardStatistics statistics = partitioning.statistics();
		if (statistics == null) {
			return;
		}
		bindTransactions(registry, statistics, "committed", ShardStatistics::committed);
		bindTransactions(registry, statistics, "unchanged", ShardStatistics::unchanged);
		bindTransactions(registry, statistics, "aborted", ShardStatistics::aborted);
		FunctionCounter.builder("vr.transaction.fetches", statistics, ShardStatistics::fetches)
			.description("Round trips for which a handler on this replica waited for entries of another group")
			.register(registry);
		FunctionCounter.builder("vr.partition.waits", statistics, ShardStatistics::waits)
			.description("Requests that waited for a partition while this replica was the primary")
			.register(registry);
		TimeGauge
			.builder("vr.partition.lock.oldest", statistics, TimeUnit.NANOSECONDS, ShardStatistics::oldestLockNanos)
			.description("Age of the oldest lock on partitions or slots of this group")
			.register(registry);
		Gauge.builder("vr.slots.owned", statistics, ShardStatistics::ownedSlots)
			.description("Slots that this group owns")
			.register(registry);
		FunctionCounter.builder("vr.slots.moved", statistics, ShardStatistics::movedSlots)
			.description("Slots that moved into this group while this replica was the primary")
			.register(registry);
	}

	private static void bindTransactions(MeterRegistry registry, ShardStatistics statistics, String outcome,
			ToDoubleFunction<ShardStatistics> count) {
		FunctionCounter.builder("vr.transactions", statistics, count)
			.description("Attempts of transactions across groups that this replica has coordinated")
			.tag("outcome", outcome)
			.register(registry);
	}

	private static double reachableGroups(Partitioning partitioning) {
		ShardLinks links = partitioning.links();
		List<ShardEntry> groups = partitioning.topology().groups();
		return (groups.isEmpty() ? Stream.of(links.local()) : groups.stream().map(links::to))
			.filter(ShardLink::hasPrimary)
			.count();
	}

}
