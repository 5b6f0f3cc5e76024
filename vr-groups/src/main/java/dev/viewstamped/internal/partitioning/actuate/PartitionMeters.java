package dev.viewstamped.internal.partitioning.actuate;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import dev.viewstamped.internal.partitioning.Partitioning;
import dev.viewstamped.internal.shard.member.ShardStatistics;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.routing.ShardLink;
import dev.viewstamped.internal.shard.routing.ShardLinks;
import dev.viewstamped.internal.spi.actuate.Meters;

/**
 * Binds the meters of transactions, slots and groups.
 */
public final class PartitionMeters {

	private PartitionMeters() {
	}

	public static void bind(Meters meters, Partitioning partitioning) {
		meters.gauge("vr.groups.reachable", "Groups whose primary this instance can reach, including its own",
				partitioning, PartitionMeters::reachableGroups);
		ShardStatistics statistics = partitioning.statistics();
		if (statistics == null) {
			return;
		}
		bindTransactions(meters, statistics, "committed", ShardStatistics::committed);
		bindTransactions(meters, statistics, "unchanged", ShardStatistics::unchanged);
		bindTransactions(meters, statistics, "aborted", ShardStatistics::aborted);
		meters.counter("vr.transaction.fetches",
				"Round trips for which a handler on this replica waited for entries of another group", statistics,
				ShardStatistics::fetches);
		meters.counter("vr.partition.waits", "Requests that waited for a partition while this replica was the primary",
				statistics, ShardStatistics::waits);
		meters.timeGauge("vr.partition.lock.oldest", "Age of the oldest lock on partitions or slots of this group",
				statistics, TimeUnit.NANOSECONDS, ShardStatistics::oldestLockNanos);
		meters.gauge("vr.slots.owned", "Slots that this group owns", statistics, ShardStatistics::ownedSlots);
		meters.counter("vr.slots.moved", "Slots that moved into this group while this replica was the primary",
				statistics, ShardStatistics::movedSlots);
	}

	private static void bindTransactions(Meters meters, ShardStatistics statistics, String outcome,
			ToDoubleFunction<ShardStatistics> count) {
		meters.tagged("outcome", outcome)
			.counter("vr.transactions", "Attempts of transactions across groups that this replica has coordinated",
					statistics, count);
	}

	private static double reachableGroups(Partitioning partitioning) {
		ShardLinks links = partitioning.links();
		List<ShardEntry> groups = partitioning.topology().groups();
		return (groups.isEmpty() ? Stream.of(links.local()) : groups.stream().map(links::to))
			.filter(ShardLink::hasPrimary)
			.count();
	}

}
