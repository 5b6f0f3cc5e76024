package dev.viewstamped.internal.boot.feature;

import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import dev.viewstamped.internal.boot.actuate.SampledQuery;
import dev.viewstamped.internal.feature.maintenance.Inventory;
import dev.viewstamped.internal.feature.maintenance.Inventory.IndexSummary;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapSummary;
import dev.viewstamped.internal.feature.maintenance.Inventory.MigrationState;
import dev.viewstamped.internal.feature.maintenance.MapQueries.TakeInventory;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;
import io.micrometer.core.instrument.binder.BaseUnits;

/**
 * Binds the meters of maps, indexes and migrations. Only the maps and indexes that this
 * release declares are used as tags, so the number of meters is fixed.
 */
final class MapMeters implements MeterContributor {

	private final ReplicaGroup group;

	private final SampledQuery<Inventory> inventory;

	MapMeters(ReplicaGroup group) {
		this.group = group;
		this.inventory = new SampledQuery<>(group, new TakeInventory());
	}

	@Override
	public void bindTo(Meters meters) {
		if (!this.group.hasFullReplica()) {
			return;
		}
		for (TypedMap<?, ?> map : this.group.maps().all()) {
			bindMap(meters, map.name());
			map.indexes().forEach((index) -> bindIndex(meters, map.name(), index.name()));
		}
		meters.gauge("vr.maps.undeclared", "Maps that this release does not declare",
				sum(Inventory::undeclaredMaps, (_) -> 1));
		meters.in(BaseUnits.BYTES)
			.gauge("vr.maps.undeclared.size", "Size of the undeclared maps, with their indexes and expiry times",
					sum(Inventory::undeclaredMaps, MapSummary::totalBytes));
		meters.in(BaseUnits.BYTES)
			.gauge("vr.indexes.undeclared.size", "Size of the indexes that this release does not declare",
					sum((all) -> all.indexes().stream(), (index) -> index.declared() ? 0 : index.bytes()));
		meters.gauge("vr.migrations.pending", "Migrations that are waiting, running or have failed", sum(
				Inventory::declaredMigrations, (migration) -> (migration.state() != MigrationState.COMPLETED) ? 1 : 0));
		meters.gauge("vr.migrations.failed", "Migrations that a failure has stopped",
				sum(Inventory::declaredMigrations, (migration) -> (migration.state() == MigrationState.FAILED
						|| migration.state() == MigrationState.MISSING) ? 1 : 0));
	}

	private void bindMap(Meters meters, String name) {
		Function<Inventory, Stream<MapSummary>> map = (
				all) -> all.maps().stream().filter((each) -> each.name().equals(name));
		meters.tagged("map", name).gauge("vr.map.entries", "Entries of a map", sum(map, MapSummary::entries));
		meters.in(BaseUnits.BYTES)
			.tagged("map", name)
			.gauge("vr.map.size", "Size of a map, with its indexes and expiry times", sum(map, MapSummary::totalBytes));
	}

	private void bindIndex(Meters meters, String map, String name) {
		Function<Inventory, Stream<IndexSummary>> index = (all) -> all.declaredIndexes()
			.filter((each) -> each.map().equals(map) && each.name().equals(name));
		Meters tagged = meters.tagged("map", map).tagged("index", name);
		tagged.in(BaseUnits.BYTES).gauge("vr.index.size", "Size of an index", sum(index, IndexSummary::bytes));
		tagged.gauge("vr.index.progress", "Progress of the build of an index, which is 1 only if the index is complete",
				sum(index, IndexSummary::progress));
		tagged.gauge("vr.index.failed", "Whether a failure has stopped the build of an index",
				sum(index, (each) -> (each.failure() != null) ? 1 : 0));
	}

	/**
	 * Return a gauge value that sums a statistic over items of the inventory, or is
	 * {@code NaN} while the state cannot be read.
	 */
	private <T> Supplier<Number> sum(Function<Inventory, Stream<T>> items, ToDoubleFunction<T> figure) {
		return () -> {
			Inventory sample = this.inventory.get();
			return (sample != null) ? items.apply(sample).mapToDouble(figure).sum() : Double.NaN;
		};
	}

}
