package dev.viewstamped.internal.boot.actuate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.maintenance.Inventory;
import dev.viewstamped.internal.feature.maintenance.Inventory.IndexSummary;
import dev.viewstamped.internal.feature.maintenance.Inventory.MigrationState;
import dev.viewstamped.internal.feature.maintenance.Inventory.MigrationSummary;
import dev.viewstamped.internal.feature.maintenance.MapQueries.TakeInventory;
import dev.viewstamped.internal.feature.maintenance.ReleaseCheck;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.MapStatus.Phase;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the health details about undeclared maps, sampled entries, incomplete indexes,
 * and migrations that are running, have failed or were deleted. The details contain no
 * keys.
 */
public final class MapWarnings implements Supplier<Map<String, String>> {

	private final SampledQuery<Inventory> inventory;

	private final ReplicaGroup group;

	private final ReplicatedMaps maps;

	private final IndexWait indexWait = new IndexWait(System::nanoTime);

	public MapWarnings(ReplicaGroup group) {
		this.inventory = new SampledQuery<>(group, new TakeInventory());
		this.group = group;
		this.maps = group.maps();
	}

	@Override
	public Map<String, String> get() {
		Inventory sample = this.inventory.get();
		Map<String, String> details = new LinkedHashMap<>();
		if (sample != null) {
			Backlog.add(details, "mapWarning",
					sample.undeclaredMaps().map((map) -> "This release does not declare the map " + map));
			Backlog.add(details, "indexWarning",
					sample.declaredIndexes()
						.filter((index) -> index.phase() != Phase.COMPLETE)
						.map(MapWarnings::describe));
			Backlog.add(details, "migrationWarning",
					Stream.concat(sample.forgottenMigrations(),
							sample.declaredMigrations()
								.filter((migration) -> migration.state() == MigrationState.RUNNING
										|| migration.state() == MigrationState.FAILED)
								.map(MapWarnings::describe)));
		}
		Backlog.add(details, "entryWarning",
				this.group.extension(ReleaseCheck.class).stream().flatMap((check) -> check.warnings().stream()));
		return details;
	}

	/** Return why the maps keep this instance out of service, if they do. */
	public @Nullable String obstacle() {
		String keys = this.maps.keyWatch().problem();
		String problem = (keys != null) ? keys : missingMigration();
		return (problem != null) ? problem : awaitedIndex();
	}

	private @Nullable String awaitedIndex() {
		ReplicaReport replica = this.group.node().report().replica();
		boolean alone = replica != null && replica.configuration().size() == 1
				&& replica.configuration().contains(replica.memberId());
		return this.indexWait.obstacle(alone && this.maps.all().stream().anyMatch((map) -> !map.indexes().isEmpty()),
				this.inventory::get);
	}

	private @Nullable String missingMigration() {
		if (this.maps.migrations().stream().allMatch((migration) -> migration.function() != null)) {
			return null;
		}
		Inventory sample = this.inventory.get();
		if (sample == null) {
			return "The migrations that this release requires have not been checked yet";
		}
		return sample.missingMigrations().findFirst().orElse(null);
	}

	static String describe(IndexSummary index) {
		String subject = "The build of the index '%s' of '%s' ".formatted(index.name(), index.map());
		return subject + describe(index.progress(), index.failure());
	}

	private static String describe(MigrationSummary migration) {
		return "The migration '%s' of '%s' %s".formatted(migration.name(), migration.map(),
				describe(migration.progress(), migration.failure()));
	}

	private static String describe(double progress, @Nullable String failure) {
		return "%s at %s%%".formatted((failure != null) ? "has failed" : "is", Math.round(100 * progress));
	}

}
