package dev.viewstamped.internal.feature.maintenance;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.spi.HandlerRefusal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ReplicatedMap#migrate}. The group of {@link ServiceReplica} has agreed
 * on level 3.
 */
class MigrationTests {

	private final MaintainedService service = new MaintainedService();

	private static ReplicatedMap<Integer, String> declare(ReplicatedState state) {
		return state.map("m", Integer.class, String.class);
	}

	private void fill(int entries) {
		ReplicatedMap<Integer, String> map = this.service.deploy(MigrationTests::declare);
		this.service.command(() -> IntStream.range(0, entries).forEach((key) -> map.put(key, "")));
	}

	private MapStatus.MigrationStatus status() {
		return Objects.requireNonNull(this.service.status("m").migrations().get("a"));
	}

	private List<String> distinctValues(ReplicatedMap<Integer, String> map) {
		return this.service.query(() -> map.values().distinct().toList());
	}

	@Test
	void migrationsRunOnceAndInOrderAcrossFailovers() {
		fill(100);
		Function<ReplicatedState, ReplicatedMap<Integer, String>> release = (state) -> declare(state)
			.migrate("third", 3, (key, value) -> value + "c")
			.migrate("first", 1, (key, value) -> value + "a")
			.migrate("second", 1, (key, value) -> value + "b")
			.migrate("later", 4, (key, value) -> value + "d");
		ReplicatedMap<Integer, String> map;
		do {
			map = this.service.deploy(release);
		}
		while (this.service.runBatch());
		assertThat(distinctValues(map)).containsExactly("abc");
		assertThat(this.service.status("m").migrations()).containsOnlyKeys("first", "second", "third")
			.allSatisfy((name, status) -> assertThat(status.processed()).isEqualTo(100));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void releaseThatRequiresAMigrationRefusesEntriesThatItHasNotRewritten(int batches) {
		fill(100);
		Function<ReplicatedState, ReplicatedMap<Integer, String>> migrating = (state) -> declare(state).migrate("a", 1,
				(key, value) -> "new");
		Function<ReplicatedState, ReplicatedMap<Integer, String>> later = (
				state) -> declare(state).requireMigration("a", 1).migrate("b", 2, (key, value) -> value + "er");
		this.service.deploy(migrating);
		IntStream.range(0, batches).forEach((batch) -> this.service.runBatch());
		ReplicatedMap<Integer, String> refused = this.service.deploy(later);
		assertThat(this.service.jobs()).isEmpty();
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> distinctValues(refused))
			.withMessageContainingAll("The map 'm' cannot be used", "its migration 'a'");
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.service.command(() -> refused.put(1, "")))
			.withMessageContaining("its migration 'a'");
		assertThat(inventory().missingMigrations()).hasSize(1);
		this.service.deploy(migrating);
		this.service.settle();
		ReplicatedMap<Integer, String> served = this.service.deploy(later);
		this.service.settle();
		assertThat(distinctValues(served)).containsExactly("newer");
		assertThat(inventory().missingMigrations()).isEmpty();
	}

	/**
	 * An earlier release could still return, and write the old form.
	 */
	@Test
	void emptyMapIsNotWrittenBeforeTheLevelOfARequiredMigration() {
		ReplicatedMap<Integer, String> map = this.service.deploy((state) -> declare(state).requireMigration("a", 4));
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.service.command(() -> map.put(1, "new")))
			.withMessageContaining("level 4");
		assertThat(distinctValues(map)).isEmpty();
	}

	@Test
	void emptyMapNeedsNoRequiredMigration() {
		ReplicatedMap<Integer, String> map = this.service.deploy((state) -> declare(state).requireMigration("a", 1));
		this.service.command(() -> map.put(1, "new"));
		assertThat(distinctValues(map)).containsExactly("new");
	}

	@Test
	void migrationThatIsDeletedWithoutBeingRequiredIsReported() {
		this.service.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> value));
		this.service.settle();
		this.service.deploy((state) -> declare(state).requireMigration("a", 1));
		assertThat(inventory().forgottenMigrations()).isEmpty();
		this.service.deploy(MigrationTests::declare);
		assertThat(inventory().forgottenMigrations()).singleElement().asString().contains("requireMigration(\"a\", 1)");
	}

	private Inventory inventory() {
		return Inventory.of(this.service.view(), this.service.replica().maps());
	}

	@Test
	void migrationOfEmptyMapIsCompleteImmediately() {
		ReplicatedMap<Integer, String> map = this.service
			.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> "migrated"));
		this.service.command(() -> map.put(1, "new"));
		assertThat(this.service.jobs()).isEmpty();
		assertThat(distinctValues(map)).containsExactly("new");
	}

	@Test
	void failureChangesNothingOfItsBatchAndStopsUntilTheNextPrimary() {
		fill(40);
		ReplicatedMap<Integer, String> broken = this.service
			.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> value + "a".repeat(1 + 0 / (key - 20)))
				.migrate("b", 2, (key, value) -> value + "b"));
		this.service.settle();
		this.service.advance(Duration.ofHours(1));
		assertThat(this.service.settle()).isZero();
		assertThat(status().failure()).contains("'20'", "by zero");
		assertThat(this.service.query(() -> broken.values().filter("a"::equals).count())).isEqualTo(16);
		ReplicatedMap<Integer, String> fixed = this.service
			.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> value + "a"));
		this.service.settle();
		assertThat(distinctValues(fixed)).containsExactly("a");
		assertThat(status().failure()).isNull();
	}

	@Test
	void migrationWhoseBatchesTimeOutIsTriedAgain() {
		fill(3);
		this.service.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> value.substring(1)));
		this.service.settle();
		List<PendingJob> failed = this.service.jobs();
		VrOperations stalled = mock(VrOperations.class);
		given(stalled.execute(any(MaintenanceCommands.RunBatch.class)))
			.willThrow(new CommandFailedException("timeout", "timeout"));
		AtomicLong nowNanos = new AtomicLong();
		JobRunner runner = new JobRunner(stalled, nowNanos::get);
		for (int hour = 0; hour < 5; hour++) {
			nowNanos.addAndGet(Duration.ofHours(1).toNanos());
			assertThat(runner.runDue(failed)).isTrue();
		}
	}

	@Test
	void nextPrimaryResumesEvenIfItsFirstAttemptIsRejected() {
		fill(3);
		this.service.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> value.substring(1)));
		this.service.settle();
		assertThat(status().failure()).isNotNull();
		AtomicBoolean busy = new AtomicBoolean(true);
		ReplicatedMap<Integer, String> fixed = this.service
			.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> {
				if (busy.getAndSet(false)) {
					throw new HandlerRefusal("Busy", CommandRejectedException.Reason.BUSY);
				}
				return "a";
			}));
		this.service.settle();
		this.service.advance(Duration.ofSeconds(2));
		this.service.settle();
		assertThat(distinctValues(fixed)).containsExactly("a");
	}

	@Test
	void emptyMapIsMigratedIfAnEarlierMigrationFillsIt() {
		fill(40);
		ReplicatedMap<Integer, String> copies = this.service.deploy((state) -> {
			ReplicatedMap<Integer, String> target = state.map("copies", Integer.class, String.class)
				.migrate("rewrite", 2, (key, value) -> "new");
			declare(state).migrate("a", 1, (key, value) -> {
				target.put(key, "old");
				return value;
			});
			return target;
		});
		this.service.settle();
		assertThat(distinctValues(copies)).containsExactly("new");
	}

	@Test
	void entryThatTheFunctionRemovesStaysRemoved() {
		fill(3);
		ReplicatedMap<Integer, String> map = this.service.deploy((state) -> {
			ReplicatedMap<Integer, String> created = declare(state);
			return created.migrate("a", 1, (key, value) -> {
				created.remove(key);
				created.put(-1 - key, value);
				return value;
			});
		});
		this.service.settle();
		assertThat(this.service.query(() -> map.keys().toList())).containsExactly(-3, -2, -1);
	}

	@Test
	void migrationResolvesAliasesAndStoresDefaultsExceptBesideAnUnknownProperty() {
		ReplicatedMap<Integer, Original> old = this.service
			.deploy((state) -> state.map("m", Integer.class, Original.class));
		this.service.command(() -> old.put(1, new Original("ann@example.com", "unknown to the migration")));
		this.service.command(() -> old.put(2, new Original("bob@example.com", null)));
		this.service
			.deploy((state) -> state.map("m", Integer.class, Tolerant.class).migrate("a", 1, (key, value) -> value));
		this.service.settle();
		ReplicatedMap<Integer, Strict> strict = this.service
			.deploy((state) -> state.map("m", Integer.class, Strict.class));
		assertThat(this.service.query(() -> strict.values().toList())).containsExactly(
				new Strict("ann@example.com", null, "unknown to the migration"),
				new Strict("bob@example.com", "en", null));
	}

	@Test
	void renameThatOnlySwapsLettersIsRewritten() {
		ReplicatedMap<Integer, Misspelled> old = this.service
			.deploy((state) -> state.map("m", Integer.class, Misspelled.class));
		this.service.command(() -> old.put(1, new Misspelled("today")));
		this.service
			.deploy((state) -> state.map("m", Integer.class, Corrected.class).migrate("a", 1, (key, value) -> value));
		this.service.settle();
		assertThat(stored("m")).containsExactly("{\"received\":\"today\"}");
	}

	@Test
	void changeInPlaceThatOnlySwapsDigitsIsStored() {
		ReplicatedMap<Integer, Counter> map = this.service
			.deploy((state) -> state.map("m", Integer.class, Counter.class));
		this.service.command(() -> map.put(1, new Counter()));
		this.service.command(() -> Objects.requireNonNull(map.get(1)).setCount(21));
		assertThat(stored("m")).containsExactly("{\"count\":21}");
	}

	private List<String> stored(String map) {
		List<String> values = new ArrayList<>();
		for (Cursor cursor = this.service.view().tree(map).cursor(null, null); cursor.next();) {
			values.add(new String(cursor.value(), StandardCharsets.UTF_8));
		}
		return values;
	}

	@Test
	void fullQuotaIsReportedUntilTheMigrationContinues() {
		fill(40);
		this.service.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> "x".repeat(100)));
		this.service.replica().quotaBytes = 1;
		this.service.settle();
		assertThat(this.service.jobs()).singleElement().matches(PendingJob::failed);
		assertThat(status().failure()).contains("state is full");
		this.service.replica().quotaBytes = Long.MAX_VALUE;
		this.service.advance(Duration.ofSeconds(2));
		this.service.settle();
		assertThat(status().completedAt()).isNotNull();
	}

	@Test
	void slowEntriesMakeSmallBatches() {
		fill(40);
		this.service.nanosPerEntry = TimeUnit.MILLISECONDS.toNanos(5);
		this.service.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> "a"));
		assertThat(this.service.settle()).isEqualTo(20);
	}

	@Test
	void slowIndexFunctionMakesSmallBatches() {
		ReplicatedMap<Integer, String> old = this.service.deploy(this::slowlyIndexed);
		this.service.command(() -> IntStream.range(0, 116).forEach((key) -> old.put(key, "")));
		this.service.deploy((state) -> slowlyIndexed(state).migrate("a", 1, (key, value) -> "a"));
		// The first batch has 16 entries, and each further one has 10
		assertThat(this.service.settle()).isEqualTo(11);
	}

	private ReplicatedMap<Integer, String> slowlyIndexed(ReplicatedState state) {
		ReplicatedMap<Integer, String> map = declare(state);
		map.index("slow", Long.class, (value) -> this.service.nanoTime.addAndGet(TimeUnit.MILLISECONDS.toNanos(5)));
		return map;
	}

	@Test
	void batchThatIsTooLargeIsSplit() {
		fill(16);
		String large = "x".repeat(1_100_000);
		this.service.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> large));
		this.service.settle();
		assertThat(status().completedAt()).isNotNull();
	}

	@Test
	void migrationMaintainsIndexesAndRetainsExpiry() {
		ReplicatedMap<Integer, String> old = this.service.deploy(MigrationTests::declare);
		this.service.command(() -> IntStream.range(0, 100).forEach((key) -> old.put(key, "old", Duration.ofHours(1))));
		ReplicatedIndex<String, Integer, String> index = this.service
			.deploy((state) -> declare(state).migrate("a", 1, (key, value) -> "new")
				.index("value", String.class, (value) -> value));
		this.service.settle();
		assertThat(this.service.query(() -> List.of(index.values("new").count(), index.all().keys().count())))
			.containsExactly(100L, 100L);
		this.service.advance(Duration.ofHours(1));
		this.service.settle();
		assertThat(this.service.storedMaps()).containsExactly(MapStatus.MAP);
	}

	record Misspelled(String recieved) {
	}

	record Corrected(@JsonAlias("recieved") String received) {
	}

	/**
	 * Its JSON shows a change that a comparison of its fields does not.
	 */
	static class Counter {

		private transient int value = 12;

		public int getCount() {
			return this.value;
		}

		public void setCount(int count) {
			this.value = count;
		}

	}

	record Original(String mail, @Nullable String note) {
	}

	@JsonInclude(JsonInclude.Include.NON_DEFAULT)
	record Tolerant(@JsonAlias("mail") String email, @Nullable String language) {

		Tolerant {
			language = Objects.requireNonNullElse(language, "en");
		}

	}

	record Strict(String email, @Nullable String language, @Nullable String note) {
	}

}
