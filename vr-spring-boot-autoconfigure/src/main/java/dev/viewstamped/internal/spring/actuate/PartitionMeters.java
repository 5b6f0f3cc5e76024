package dev.viewstamped.internal.spring.actuate;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import dev.viewstamped.internal.group.Partitioning;
import dev.viewstamped.internal.service.partition.GroupEntry;
import dev.viewstamped.internal.service.partition.GroupLink;
import dev.viewstamped.internal.service.partition.GroupLinks;
import dev.viewstamped.internal.service.partition.GroupStatistics;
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
		GroupStatistics statistics = partitioning.statistics();
		if (statistics == null) {
			return;
		}
		bindTransactions(registry, statistics, "committed", GroupStatistics::committed);
		bindTransactions(registry, statistics, "unchanged", GroupStatistics::unchanged);
		bindTransactions(registry, statistics, "aborted", GroupStatistics::aborted);
		FunctionCounter.builder("vr.transaction.fetches", statistics, GroupStatistics::fetches)
			.description("Round trips for which a handler on this replica waited for entries of another group")
			.register(registry);
		FunctionCounter.builder("vr.partition.waits", statistics, GroupStatistics::waits)
			.description("Requests that waited for a partition while this replica was the primary")
			.register(registry);
		TimeGauge
			.builder("vr.partition.lock.oldest", statistics, TimeUnit.NANOSECONDS, GroupStatistics::oldestLockNanos)
			.description("Age of the oldest lock on partitions or slots of this group")
			.register(registry);
		Gauge.builder("vr.slots.owned", statistics, GroupStatistics::ownedSlots)
			.description("Slots that this group owns")
			.register(registry);
		FunctionCounter.builder("vr.slots.moved", statistics, GroupStatistics::movedSlots)
			.description("Slots that moved into this group while this replica was the primary")
			.register(registry);
	}

	private static void bindTransactions(MeterRegistry registry, GroupStatistics statistics, String outcome,
			ToDoubleFunction<GroupStatistics> count) {
		FunctionCounter.builder("vr.transactions", statistics, count)
			.description("Attempts of transactions across groups that this replica has coordinated")
			.tag("outcome", outcome)
			.register(registry);
	}

	private static double reachableGroups(Partitioning partitioning) {
		GroupLinks links = partitioning.links();
		List<GroupEntry> groups = partitioning.topology().groups();
		return (groups.isEmpty() ? Stream.of(links.local()) : groups.stream().map(links::to))
			.filter(GroupLink::hasPrimary)
			.count();
	}

}
