package dev.viewstamped.internal.boot.actuate;

import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.maintenance.Inventory;
import dev.viewstamped.internal.feature.maintenance.Inventory.IndexSummary;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapSummary;
import dev.viewstamped.internal.feature.maintenance.Inventory.MigrationState;
import dev.viewstamped.internal.feature.maintenance.MapQueries.TakeInventory;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.TypedMap;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Binds the meters of maps, indexes and migrations. Only what this release declares has a
 * tag, so the number of meters is fixed.
 */
public final class MapMeters implements MeterBinder {

	private final ReplicaGroup group;

	private final SampledQuery<Inventory> inventory;

	public MapMeters(ReplicaGroup group) {
		this.group = group;
		this.inventory = new SampledQuery<>(group, new TakeInventory());
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		if (!this.group.hasFullReplica()) {
			return;
		}
		for (TypedMap<?, ?> map : this.group.maps().all()) {
			bindMap(registry, map.name());
			map.indexes().forEach((index) -> bindIndex(registry, map.name(), index.name()));
		}
		sum("vr.maps.undeclared", Inventory::undeclaredMaps, (map) -> 1)
			.description("Maps that this release does not declare")
			.register(registry);
		sum("vr.maps.undeclared.size", Inventory::undeclaredMaps, MapSummary::totalBytes)
			.description("Size of the undeclared maps, with their indexes and expiry times")
			.baseUnit(BaseUnits.BYTES)
			.register(registry);
		sum("vr.indexes.undeclared.size", (all) -> all.indexes().stream(),
				(index) -> index.declared() ? 0 : index.bytes())
			.description("Size of the indexes that this release does not declare")
			.baseUnit(BaseUnits.BYTES)
			.register(registry);
		sum("vr.migrations.pending", Inventory::declaredMigrations,
				(migration) -> (migration.state() != MigrationState.COMPLETED) ? 1 : 0)
			.description("Migrations that are waiting, running or have failed")
			.register(registry);
		sum("vr.migrations.failed", Inventory::declaredMigrations,
				(migration) -> (migration.state() == MigrationState.FAILED) ? 1 : 0)
			.description("Migrations that a failure has stopped")
			.register(registry);
	}

	private void bindMap(MeterRegistry registry, String name) {
		Function<Inventory, Stream<MapSummary>> map = (
				all) -> all.maps().stream().filter((each) -> each.name().equals(name));
		sum("vr.map.entries", map, MapSummary::entries).description("Entries of a map")
			.tag("map", name)
			.register(registry);
		sum("vr.map.size", map, MapSummary::totalBytes).description("Size of a map, with its indexes and expiry times")
			.baseUnit(BaseUnits.BYTES)
			.tag("map", name)
			.register(registry);
	}

	private void bindIndex(MeterRegistry registry, String map, String name) {
		Function<Inventory, Stream<IndexSummary>> index = (all) -> all.declaredIndexes()
			.filter((each) -> each.map().equals(map) && each.name().equals(name));
		Tags tags = Tags.of("map", map, "index", name);
		sum("vr.index.size", index, IndexSummary::bytes).description("Size of an index")
			.baseUnit(BaseUnits.BYTES)
			.tags(tags)
			.register(registry);
		sum("vr.index.progress", index, IndexSummary::progress)
			.description("Progress of the build of an index, which is 1 only if the index is complete")
			.tags(tags)
			.register(registry);
		sum("vr.index.failed", index, (each) -> (each.failure() != null) ? 1 : 0)
			.description("Whether a failure has stopped the build of an index")
			.tags(tags)
			.register(registry);
	}

	/**
	 * Start a gauge that adds up a figure, and is {@code NaN} while the state cannot be
	 * read.
	 */
	private <T> Gauge.Builder<Supplier<Number>> sum(String name, Function<Inventory, Stream<T>> items,
			ToDoubleFunction<T> figure) {
		return Gauge.builder(name, () -> {
			Inventory sample = this.inventory.get();
			return (sample != null) ? items.apply(sample).mapToDouble(figure).sum() : Double.NaN;
		});
	}

}
