package dev.viewstamped.internal.support;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The {@link HeapGauge} of this JVM.
 */
final class JvmHeapGauge implements HeapGauge {

	private static final int FILLER_BYTES = 64 << 10;

	private final List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans()
		.stream()
		.filter((pool) -> pool.getType() == MemoryType.HEAP && !pool.getName().contains("Eden"))
		.toList();

	private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();

	/** Whether {@link System#gc()} lets the other threads run. */
	private final boolean concurrent = this.collectors.stream()
		.anyMatch((collector) -> collector.getName().matches("(ZGC|Shenandoah).*"));

	private final AtomicLong sharedCollections = new AtomicLong();

	/** Keeps the compiler from removing an allocation. */
	private final AtomicReference<byte[]> garbage = new AtomicReference<>();

	@Override
	public long maxBytes() {
		return Runtime.getRuntime().maxMemory();
	}

	// Eden is mostly garbage, unless the old generation has no room for the rest
	@Override
	public int estimate() {
		long usedBytes = 0;
		for (MemoryPoolMXBean pool : this.pools) {
			// So is the young generation of ZGC, which may take the whole heap
			MemoryUsage usage = pool.getName().contains("Young") ? pool.getCollectionUsage() : pool.getUsage();
			if (usage.getMax() > Runtime.getRuntime().maxMemory() / 2 && usage.getUsed() > usage.getMax() / 10 * 9) {
				return total();
			}
			usedBytes += usage.getUsed();
		}
		return percent(usedBytes);
	}

	@Override
	public int collect() {
		System.gc();
		return total();
	}

	@Override
	public int collectWithoutStall() {
		long seen = this.sharedCollections.get();
		synchronized (this) {
			if (this.sharedCollections.get() == seen) {
				if (this.concurrent) {
					System.gc();
				}
				else {
					fillEden();
				}
				this.sharedCollections.incrementAndGet();
			}
		}
		return this.concurrent ? total() : estimate();
	}

	/** Cause a collection of the young generation, which no method can request. */
	private void fillEden() {
		long before = collections();
		for (long bytes = 0; bytes < maxBytes() && collections() == before; bytes += FILLER_BYTES) {
			this.garbage.set(new byte[FILLER_BYTES]);
		}
	}

	private long collections() {
		return this.collectors.stream()
			.filter((collector) -> !collector.getName().contains("Concurrent"))
			.mapToLong(GarbageCollectorMXBean::getCollectionCount)
			.sum();
	}

	@Override
	public boolean keepsOldGarbage() {
		return !this.concurrent;
	}

	private static int total() {
		return percent(Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
	}

	private static int percent(long bytes) {
		return (int) (100 * bytes / Runtime.getRuntime().maxMemory());
	}

}
