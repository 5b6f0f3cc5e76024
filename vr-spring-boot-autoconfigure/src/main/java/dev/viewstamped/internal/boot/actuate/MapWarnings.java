package dev.viewstamped.internal.boot.actuate;

import java.util.function.Function;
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
public final class MapWarnings {

	private static final String NO_PROGRESS = ", and makes no progress";

	private final SampledQuery<Inventory> inventory;

	private final ReplicaGroup group;

	private final ReplicatedMaps maps;

	private final IndexWait indexWait = new IndexWait(System::nanoTime);

	private final Standstill standstill = new Standstill(System::nanoTime);

	public MapWarnings(ReplicaGroup group) {
		this.inventory = new SampledQuery<>(group, new TakeInventory());
		this.group = group;
		this.maps = group.maps();
	}

	Stream<String> undeclaredMaps() {
		return sample().flatMap(Inventory::undeclaredMaps).map((map) -> "This release does not declare the map " + map);
	}

	/** Describe the index builds and migrations that are in progress. */
	Stream<String> progress() {
		return Stream.concat(unfinishedIndexes().filter((index) -> index.failure() == null).map(MapWarnings::describe),
				migrations(MigrationState.RUNNING).map(MapWarnings::describe));
	}

	Stream<String> indexWarnings() {
		boolean stalled = isStalled();
		return unfinishedIndexes().filter((index) -> (stalled && index.bytes() > 0) || index.failure() != null)
			.map((index) -> describe(index) + ((index.failure() == null) ? NO_PROGRESS : ""));
	}

	Stream<String> migrationWarnings() {
		boolean stalled = isStalled();
		return Stream
			.of(sample().flatMap(Inventory::forgottenMigrations), sample().flatMap(Inventory::missingMigrations),
					migrations(MigrationState.FAILED).map(MapWarnings::describe),
					migrations(MigrationState.RUNNING).filter((migration) -> stalled && migration.startedAt() != null)
						.map((migration) -> describe(migration) + NO_PROGRESS))
			.flatMap(Function.identity());
	}

	Stream<String> entryWarnings() {
		return Stream.concat(Stream.ofNullable(this.maps.keyWatch().refusal()),
				this.group.extension(ReleaseCheck.class).stream().flatMap((check) -> check.entryWarnings().stream()));
	}

	/** Work that has not started may wait for a rollout, which is no standstill. */
	private boolean isStalled() {
		return this.standstill
			.isReachedWith(Stream.concat(unfinishedIndexes(), migrations(MigrationState.RUNNING)).toList());
	}

	private Stream<IndexSummary> unfinishedIndexes() {
		return sample().flatMap(Inventory::declaredIndexes).filter((index) -> index.phase() != Phase.COMPLETE);
	}

	private Stream<MigrationSummary> migrations(MigrationState state) {
		return sample().flatMap(Inventory::declaredMigrations).filter((migration) -> migration.state() == state);
	}

	private Stream<Inventory> sample() {
		return Stream.ofNullable(this.inventory.get());
	}

	/** Return why the maps keep this instance out of service, if they do. */
	public @Nullable String obstacle() {
		String keys = this.maps.keyWatch().problem();
		String problem = (keys != null) ? keys : missingMigration();
		problem = (problem != null) ? problem
				: this.group.extension(ReleaseCheck.class).map(ReleaseCheck::obstacle).orElse(null);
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
