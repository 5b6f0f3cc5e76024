package dev.viewstamped.internal.feature.maintenance;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RunBatch;
import dev.viewstamped.internal.map.key.KeyCodec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no command puts the old form where a migration has already been.
 */
@SuppressWarnings("NullAway")
class WritesDuringMigrationTests {

	private final MaintainedService service = new MaintainedService();

	private final List<Integer> visited = new ArrayList<>();

	private ReplicatedMap<Integer, Price> live;

	private ReplicatedMap<Integer, Price> archive;

	/**
	 * Fill the maps, and run one batch, which has up to 16 entries.
	 */
	private void startMigration(int liveEntries, int archivedEntries) {
		this.service.deploy(this::declare);
		this.service.command(() -> {
			IntStream.range(0, liveEntries).forEach((key) -> this.live.put(key, new Price(2, null)));
			IntStream.range(0, archivedEntries).forEach((key) -> this.archive.put(key, new Price(2, null)));
		});
		this.service.deploy((state) -> {
			declare(state).migrate("cents", 1, this::toCents);
			return this.archive.migrate("cents", 1, this::toCents);
		});
		if (liveEntries > 0) {
			this.service.runBatch();
		}
	}

	private ReplicatedMap<Integer, Price> declare(ReplicatedState state) {
		this.archive = state.map("archive", Integer.class, Price.class);
		this.live = state.map("live", Integer.class, Price.class);
		return this.live;
	}

	private Price toCents(int key, Price price) {
		this.visited.add(key);
		return (price.euros() != null) ? new Price(null, 100 * price.euros()) : price;
	}

	private void assertOnlyNewForm() {
		this.service.settle();
		assertThat(this.service.query(() -> this.live.values().toList())).containsOnly(new Price(null, 200));
	}

	@Test
	void entryIsMovedBehindTheCursorWithItsExpiryTime() {
		startMigration(40, 0);
		this.service.command(() -> {
			this.live.put(-1, this.live.get(39), Duration.ofHours(1));
			this.live.remove(39);
		});
		assertOnlyNewForm();
		assertThat(this.service.query(() -> this.live.expiresAt(-1))).isNotNull();
	}

	@Test
	void copyOfAScannedEntryReplacesAMigratedOne() {
		startMigration(40, 0);
		this.service.command(() -> this.live.merge(0, this.live.range(30, 31).values().findFirst().orElseThrow(),
				(old, other) -> new Price(other.euros(), other.cents())));
		assertOnlyNewForm();
	}

	@Test
	void valueIsCarriedFromAQueryToACommand() {
		startMigration(40, 0);
		Price price = this.service.query(() -> this.live.get(39));
		this.service.command(() -> this.live.put(-1, price));
		assertOnlyNewForm();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 3 })
	void entryIsMovedFromAMapThatIsMigratedLater(int liveEntries) {
		startMigration(liveEntries, 3);
		this.service.command(() -> this.live.put(7, this.archive.get(0)));
		assertOnlyNewForm();
	}

	@Test
	void updateOfAMigratedEntryDoesNotRunTheFunctionAgain() {
		startMigration(40, 0);
		this.service.command(() -> this.live.compute(0, (key, price) -> new Price(null, price.cents() + 1)));
		this.service.settle();
		assertThat(this.visited).hasSize(40);
	}

	@Test
	void expiredEntryDoesNotOutlastTheMigration() {
		this.service.deploy(this::declare);
		this.service.command(() -> this.live.put(1, new Price(2, null), Duration.ofSeconds(1)));
		this.service.advance(Duration.ofSeconds(1));
		this.service.deploy((state) -> declare(state).migrate("cents", 1, this::toCents));
		this.service.operations().execute(new RunBatch(new Job(Job.Kind.MIGRATION, "live", "cents"), 10));
		assertThat(this.service.query(this.live::size)).isZero();
	}

	@Test
	void entryFromAMapWithoutMigrationLosesItsAlias() {
		ReplicatedMap<Integer, Mail> old = this.service.deploy((state) -> state.map("old", Integer.class, Mail.class));
		this.service.command(() -> old.put(1, new Mail("ann")));
		List<ReplicatedMap<Integer, Email>> maps = this.service
			.deploy((state) -> List.of(state.map("old", Integer.class, Email.class),
					state.map("new", Integer.class, Email.class).migrate("rename", 1, (key, value) -> value)));
		this.service.settle();
		this.service.command(() -> maps.get(1).put(1, maps.get(0).get(1)));
		assertThat(this.service.view().tree("new").get(new KeyCodec<>(Integer.class).encode(1)))
			.asString(StandardCharsets.UTF_8)
			.isEqualTo("{\"email\":\"ann\"}");
	}

	record Price(@Nullable Integer euros, @Nullable Integer cents) {
	}

	record Mail(String mail) {
	}

	record Email(@JsonAlias("mail") String email) {
	}

}
