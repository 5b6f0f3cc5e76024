package dev.viewstamped.internal.group;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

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
import javax.management.ListenerNotFoundException;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;

/**
 * Reports each garbage collection to a {@link HeapWatch}. Collectors that run beside the
 * application, such as ZGC, never show what is in use, so they report nothing.
 */
public final class HeapExtension implements GroupExtension {

	private static final Map<String, Collector> OLD_GENERATIONS = Map.of("Tenured Gen", Collector.SERIAL, "PS Old Gen",
			Collector.PARALLEL, "G1 Old Gen", Collector.G1);

	private final List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans()
		.stream()
		.filter((pool) -> pool.getType() == MemoryType.HEAP && !pool.getName().contains("Eden"))
		.toList();

	private final @Nullable MemoryPoolMXBean oldGeneration = this.pools.stream()
		.filter((pool) -> OLD_GENERATIONS.containsKey(pool.getName()))
		.findFirst()
		.orElse(null);

	private final NotificationListener listener = (notification, handback) -> onCollection();

	private final HeapWatch watch;

	private final OldPages oldPages;

	private final Supplier<@Nullable ReplicaReport> replica;

	private List<NotificationEmitter> collectors = List.of();

	/** The size of the old generation after its latest collection. */
	private volatile long collectedOldBytes;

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
				.map(NotificationEmitter.class::cast)
				.toList();
			this.collectors.forEach((collector) -> collector.addNotificationListener(this.listener, null, null));
		}
	}

	private void onCollection() {
		MemoryUsage old = Objects.requireNonNull(this.oldGeneration).getCollectionUsage();
		boolean includedOld = old.getUsed() != this.collectedOldBytes;
		this.collectedOldBytes = old.getUsed();
		ReplicaReport report = this.replica.get();
		// A replica that fetches the state holds more than it reports
		if (report != null && report.status() == Status.NORMAL && report.statistics().transfer() == null
				&& report.statistics().quota().isEnforced()) {
			ReplicaStatistics statistics = report.statistics();
			long usedBytes = this.pools.stream().mapToLong((pool) -> pool.getUsage().getUsed()).sum();
			this.watch.onCollection(new HeapWatch.Sample(usedBytes, includedOld, statistics.quota().used().totalBytes(),
					this.oldPages.position(), this.oldPages.hasHolders(), statistics.logBytes(),
					statistics.quota().quotaBytes()));
		}
	}

	@Override
	public void stop() {
		for (NotificationEmitter collector : this.collectors) {
			try {
				collector.removeNotificationListener(this.listener);
			}
			catch (ListenerNotFoundException ex) {
				throw new IllegalStateException("The listener for collections was never added", ex);
			}
		}
		this.collectors = List.of();
	}

	/** Return the warning for the health details, if there is one. */
	public @Nullable String warning() {
		return this.watch.warning();
	}

}
