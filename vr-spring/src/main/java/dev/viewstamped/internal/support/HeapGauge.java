package dev.viewstamped.internal.support;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;

/**
 * Measures how full the heap is, in percent.
 */
public interface HeapGauge {

	/** The heap of this JVM. */
	HeapGauge JVM = new HeapGauge() {

		private final List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getType() == MemoryType.HEAP && !pool.getName().contains("Eden"))
			.toList();

		// Eden is mostly garbage, unless the old generation has no room for the rest
		@Override
		public int estimate() {
			long usedBytes = 0;
			for (MemoryPoolMXBean pool : this.pools) {
				// So is the young generation of ZGC, which may take the whole heap
				MemoryUsage usage = pool.getName().contains("Young") ? pool.getCollectionUsage() : pool.getUsage();
				if (usage.getMax() > Runtime.getRuntime().maxMemory() / 2
						&& usage.getUsed() > usage.getMax() / 10 * 9) {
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

		private static int total() {
			return percent(Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
		}

		private static int percent(long bytes) {
			return (int) (100 * bytes / Runtime.getRuntime().maxMemory());
		}

	};

	default long maxBytes() {
		return Runtime.getRuntime().maxMemory();
	}

	/** Return a cheap estimate, which may include garbage. */
	int estimate();

	/** Collect the garbage, which is slow, and return what is left. */
	int collect();

}
