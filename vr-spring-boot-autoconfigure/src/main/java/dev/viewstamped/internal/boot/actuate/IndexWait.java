package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.maintenance.Inventory;
import dev.viewstamped.internal.feature.maintenance.Inventory.IndexSummary;
import dev.viewstamped.internal.map.MapStatus.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Delays the first readiness of a single instance while it builds an index, because calls
 * that need the index would fail.
 */
final class IndexWait {

	private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(60);

	private static final long MAX_STALL_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final LongSupplier nanoTime;

	private @Nullable List<IndexSummary> building;

	private long startNanos;

	private long progressNanos;

	private boolean over;

	IndexWait(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	/**
	 * Return why the instance is not ready yet. Once that is {@code null}, it stays so.
	 * @param applies whether the instance is alone, and declares an index
	 */
	synchronized @Nullable String obstacle(boolean applies, Supplier<@Nullable Inventory> inventory) {
		this.over |= !applies;
		if (this.over) {
			return null;
		}
		Inventory sample = inventory.get();
		List<IndexSummary> current = Stream.ofNullable(sample)
			.flatMap(Inventory::declaredIndexes)
			.filter((index) -> index.phase() != Phase.COMPLETE && index.failure() == null)
			.toList();
		long nowNanos = this.nanoTime.getAsLong();
		if (!current.equals(this.building)) {
			this.startNanos = (this.building != null) ? this.startNanos : nowNanos;
			this.progressNanos = nowNanos;
			this.building = current;
		}
		this.over = (sample != null && current.isEmpty()) || nowNanos - this.startNanos >= MAX_NANOS
				|| nowNanos - this.progressNanos >= MAX_STALL_NANOS;
		if (this.over) {
			return null;
		}
		return current.isEmpty() ? "The indexes have not been checked yet" : MapWarnings.describe(current.getFirst());
	}

}
