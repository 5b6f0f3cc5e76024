package dev.viewstamped.internal.group;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import javax.management.ListenerNotFoundException;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;

import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.runtime.HeapWatch;
import dev.viewstamped.internal.runtime.HeapWatch.Collector;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.status.JvmMemory;
import org.jspecify.annotations.Nullable;

/**
 * Reports each garbage collection to a {@link HeapWatch}. A concurrent collector without
 * generations, such as Shenandoah by default, never shows what is in use, so it reports
 * nothing.
 */
public final class HeapExtension implements GroupExtension {

	private static final Map<String, Collector> OLD_GENERATIONS = Map.of("Tenured Gen", Collector.SERIAL, "PS Old Gen",
			Collector.PARALLEL, "G1 Old Gen", Collector.G1, "ZGC Old Generation", Collector.ZGC);

	private final List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans()
		.stream()
		.filter((pool) -> pool.getType() == MemoryType.HEAP && !pool.getName().contains("Eden"))
		.toList();

	private final @Nullable MemoryPoolMXBean oldGeneration = this.pools.stream()
		.filter((pool) -> OLD_GENERATIONS.containsKey(pool.getName()))
		.findFirst()
		.orElse(null);

	private final NotificationListener listener = (_, handback) -> onCollection((String) handback);

	private final HeapWatch watch;

	private final OldPages oldPages;

	private final Supplier<@Nullable ReplicaReport> replica;

	private List<GarbageCollectorMXBean> collectors = List.of();

	/** The size of the old generation after its latest collection. */
	private volatile long collectedOldBytes;

	/** The position of the old pages when ZGC began its major cycle, or else -1. */
	private volatile long cycleStartPosition = -1;

	public HeapExtension(HeapBudget heap, OldPages oldPages, Supplier<@Nullable ReplicaReport> replica) {
		this.watch = new HeapWatch(heap,
				(this.oldGeneration != null) ? OLD_GENERATIONS.get(this.oldGeneration.getName()) : null,
				NonBlockingLog.of(HeapWatch.class));
		this.oldPages = oldPages;
		this.replica = replica;
	}

	@Override
	public void start() {
		this.watch.checkContainer(JvmMemory.CURRENT);
		if (this.oldGeneration != null) {
			this.collectors = ManagementFactory.getGarbageCollectorMXBeans()
				.stream()
				.filter(NotificationEmitter.class::isInstance)
				.toList();
			this.collectors.forEach((collector) -> ((NotificationEmitter) collector)
				.addNotificationListener(this.listener, null, collector.getName()));
		}
	}

	private void onCollection(String collector) {
		switch (collector) {
			case "ZGC Minor Pauses" -> {
				// A pause frees nothing
			}
			case "ZGC Major Pauses" -> {
				if (this.cycleStartPosition < 0) {
					this.cycleStartPosition = this.oldPages.position();
				}
			}
			case "ZGC Minor Cycles" -> report(false, youngBytes());
			case "ZGC Major Cycles" -> {
				// The cycle cannot free the pages that were replaced while it ran
				report(true, youngBytes() + this.oldPages.position() - this.cycleStartPosition);
				this.cycleStartPosition = -1;
			}
			default -> {
				long oldBytes = Objects.requireNonNull(this.oldGeneration).getCollectionUsage().getUsed();
				report(oldBytes != this.collectedOldBytes, 0);
				this.collectedOldBytes = oldBytes;
			}
		}
	}

	private void report(boolean includedOld, long uncertainBytes) {
		ReplicaReport report = this.replica.get();
		// A replica that fetches the state holds more than it reports
		if (report != null && report.status() == Status.NORMAL && report.statistics().transfer() == null
				&& report.statistics().quota().isEnforced()) {
			ReplicaStatistics statistics = report.statistics();
			this.watch.onCollection(new HeapWatch.Sample(usedBytes(), uncertainBytes, includedOld,
					statistics.quota().used().totalBytes(), this.oldPages.position(), this.oldPages.hasHolders(),
					statistics.logBytes(), statistics.quota().quotaBytes(), System.nanoTime()));
		}
	}

	private long usedBytes() {
		return this.pools.stream().mapToLong((pool) -> pool.getUsage().getUsed()).sum();
	}

	private long youngBytes() {
		return usedBytes() - Objects.requireNonNull(this.oldGeneration).getUsage().getUsed();
	}

	@Override
	public void stop() {
		for (GarbageCollectorMXBean collector : this.collectors) {
			try {
				((NotificationEmitter) collector).removeNotificationListener(this.listener);
			}
			catch (ListenerNotFoundException ex) {
				throw new IllegalStateException("The listener for collections was never added", ex);
			}
		}
		this.collectors = List.of();
	}

	@Override
	public Map<String, Supplier<@Nullable String>> warnings() {
		return Map.of("heap", this.watch::warning);
	}

}
