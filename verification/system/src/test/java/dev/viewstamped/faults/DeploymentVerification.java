package dev.viewstamped.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.CatalogApplication.Contents;
import dev.viewstamped.faults.CatalogApplication.Item;
import dev.viewstamped.faults.CatalogRelease2.Comparison;
import dev.viewstamped.faults.CatalogWriter.Expected;
import dev.viewstamped.faults.CatalogWriter.Write;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.RetryingClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Deploys a release that adds an index and a migration under load, rolls it back, deploys
 * it again, and kills the primary during the migration.
 * <p>
 * Commands must run between the batches. Each query of the index must be right or be
 * refused as retryable, no entry may be lost or migrated twice, and each index must equal
 * a scan. The index and migration functions slow down from a given key on, so that the
 * test interrupts them at the right point on any machine.
 * <p>
 * The options start with {@code -Ddeployment.}: {@code storage}, {@code seed},
 * {@code entries} (at least 20,000) and {@code writers}. The test prints the latency of
 * commands. A batch should delay none by more than 250 ms, which is not checked, because
 * four processes share the machine. The logs are in {@code target/deployment}.
 */
class DeploymentVerification {

	private static final int ENTRIES = Integer.getInteger("deployment.entries", 200_000);

	private static final int WRITERS = Integer.getInteger("deployment.writers", 4);

	private static final long SEED = Long.getLong("deployment.seed", System.nanoTime());

	private static final String STORAGE = System.getProperty("deployment.storage", "memory");

	private static final int ENTRIES_PER_COMMAND = 1000;

	private static final int NO_BRAKE = Integer.MAX_VALUE;

	private static final Duration PAUSE = Duration.ofMillis(20);

	private static final Duration PAUSE_BETWEEN_SCANS = Duration.ofSeconds(3);

	private static final String[] RELEASE_1 = arguments("--vr.application.release=1.0");

	private final Random random = new Random(SEED);

	private final RetryingClient client = new RetryingClient();

	private final IndexReader reader = new IndexReader();

	private final Queue<Write> history = new ConcurrentLinkedQueue<>();

	private final List<CatalogWriter> writers = new ArrayList<>();

	private final List<Interval> measurements = new ArrayList<>();

	private final long startNanos = System.nanoTime();

	private LocalGroup group;

	private GroupDriver driver;

	private static String[] arguments(String... specific) {
		return Stream
			.concat(Stream.of(specific), Stream.of("--vr.storage.mode=" + STORAGE, "--vr.upgrade.soak=never",
					"--management.endpoints.web.exposure.include=vr", "--management.endpoint.vr.access=unrestricted"))
			.toArray(String[]::new);
	}

	/**
	 * Return the arguments of release 2.
	 * @param indexBrake the key from which the build of the index crawls
	 * @param migrationBrake the key from which the migration crawls
	 */
	private static String[] release2(int indexBrake, int migrationBrake) {
		return arguments("--vr.application.release=2.0", "--vr.application.level=1", "--brakes.index=" + indexBrake,
				"--brakes.migration=" + migrationBrake);
	}

	@BeforeEach
	void start() throws Exception {
		assertThat(ENTRIES).as("deployment.entries").isGreaterThanOrEqualTo(20_000);
		System.out.printf("%d entries, %d writers, %s, -Ddeployment.seed=%d%n", ENTRIES, WRITERS, STORAGE, SEED);
		this.group = new LocalGroup(CatalogApplication.PROGRAM, "deployment/catalog", LocalGroup.MEMBERS, RELEASE_1);
		this.driver = new GroupDriver(this.group);
	}

	@AfterEach
	void stop() {
		if (this.group != null) {
			this.driver.close();
			this.group.close();
		}
		System.out.printf("%s%n%s%n", this.client, this.reader);
	}

	@Test
	void indexAndMigrationSurviveRollbackAndCrash() throws Exception {
		this.driver.awaitAllNormal();
		fill();
		startLoad();
		deployUntilIndexIsHalfBuilt();
		rollBack();
		deployAndBuildIndex();
		migrateAndKillPrimary();
		this.driver.finishLoad();
		verifyReplicas();
		this.measurements.forEach(this::printLatencies);
	}

	private void fill() {
		for (int from = 0; from < ENTRIES; from += ENTRIES_PER_COMMAND) {
			this.client.post(0, "/items?from=%d&to=%d".formatted(from, Math.min(ENTRIES, from + ENTRIES_PER_COMMAND)),
					"fill-" + from, Integer.class);
		}
		print("Release 1 has %d entries", ENTRIES);
	}

	private void startLoad() {
		for (int i = 0; i < WRITERS; i++) {
			int number = i;
			List<Integer> categories = IntStream.range(0, Item.CATEGORIES)
				.filter((category) -> !Item.isConstant(category) && category / 2 % WRITERS == number)
				.boxed()
				.toList();
			CatalogWriter writer = new CatalogWriter(categories, ENTRIES, new Random(this.random.nextLong()),
					this.client, this.reader, this.history);
			this.writers.add(writer);
			this.driver.repeat(PAUSE, writer::writeAndRead);
		}
		Random reads = new Random(this.random.nextLong());
		this.driver.repeat(PAUSE, () -> {
			int category = 2 * reads.nextInt(Item.CATEGORIES / 2);
			this.reader.verifyCategory(reads.nextInt(LocalGroup.MEMBERS), category, true,
					CatalogWriter.initialItems(category, ENTRIES));
		});
		Random scans = new Random(this.random.nextLong());
		this.driver.repeat(PAUSE_BETWEEN_SCANS, () -> this.reader.compareWithScan(scans.nextInt(LocalGroup.MEMBERS)));
	}

	private void deployUntilIndexIsHalfBuilt() throws Exception {
		for (int id : backupsThenPrimary()) {
			replace(id, release2(ENTRIES / 2, NO_BRAKE));
		}
		int primary = this.driver.awaitPrimary();
		this.driver.await("the index is half built", () -> progressOfIndex(primary) >= 0.5);
		assertThat(level(primary)).as("level before the rollback").isZero();
		assertThat(migration(primary).path("state").asString()).as("state of the migration").isEqualTo("waiting");
		print("All replicas run release 2");
	}

	private void rollBack() throws Exception {
		List<Integer> order = backupsThenPrimary();
		int last = order.get(order.size() - 1);
		for (int id : order.subList(0, order.size() - 1)) {
			replace(id, RELEASE_1);
		}
		double progress = progressOfIndex(last);
		assertThat(progress).as("progress of the index when release 2 stops").isBetween(0.45, 0.9);
		replace(last, RELEASE_1);
		assertThat(this.reader.count(IndexReader.INCOMPLETE)).as("refusals of the half-built index").isPositive();
		assertThat(this.reader.count(IndexReader.COMPLETE)).as("answers of the half-built index").isZero();
		// The index misses these writes, so it is wrong unless it is built again
		awaitWrites(200);
		print("Rolled back to release 1 with %.0f %% of the index built", 100 * progress);
	}

	/**
	 * Deploy release 2 again, and pause after the first replica to measure the build.
	 */
	private void deployAndBuildIndex() throws Exception {
		List<Integer> order = backupsThenPrimary();
		int first = order.get(0);
		String[] release = release2(NO_BRAKE, ENTRIES / 10 * 6);
		long refusals = this.reader.count(IndexReader.INCOMPLETE);
		replace(first, release);
		this.driver.await("release 2 has the primary", () -> GroupDriver.isPrimary(first));
		long start = System.nanoTime();
		watchBatches("the build", () -> progressOfIndex(first), 1);
		print("The build took %d ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
		assertThat(this.reader.count(IndexReader.INCOMPLETE)).as("refusals during the build").isGreaterThan(refusals);
		for (int id : order.subList(1, order.size())) {
			replace(id, release);
		}
		print("All replicas run release 2 again");
		start = System.nanoTime();
		awaitWrites(500);
		this.measurements.add(new Interval("without batches", start, System.nanoTime()));
	}

	private void migrateAndKillPrimary() throws Exception {
		int primary = this.driver.awaitPrimary();
		assertThat(migration(primary).path("processed").asLong()).as("entries migrated before level 1").isZero();
		long answers = this.reader.count(IndexReader.COMPLETE);
		this.driver.await("the group agrees on level 1",
				() -> new Browser().send(primary, "POST", "/actuator/vr/upgrade", null).status() == 202);
		watchBatches("the first half of the migration", () -> progressOfMigration(primary), 0.5);
		int victim = this.driver.awaitPrimary();
		this.group.process(victim).kill();
		int survivor = (victim + 1) % LocalGroup.MEMBERS;
		double progress = progressOfMigration(survivor);
		assertThat(progress).as("progress of the migration after the kill").isBetween(0.4, 0.7);
		print("Killed the primary with %.0f %% of the entries migrated", 100 * progress);
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			if (id != victim) {
				assertThat(new Browser().send(id, "DELETE", "/brakes", null).status()).isEqualTo(200);
			}
		}
		this.group.restart(victim, release2(NO_BRAKE, NO_BRAKE));
		this.driver.await("the migration is complete", () -> progressOfMigration(survivor) == 1);
		JsonNode migration = migration(survivor);
		print("The migration took %d ms, including the failover",
				Duration
					.between(Instant.parse(migration.path("startedAt").asString()),
							Instant.parse(migration.path("completedAt").asString()))
					.toMillis());
		assertThat(this.reader.count(IndexReader.COMPLETE)).as("answers during the migration").isGreaterThan(answers);
		this.driver.awaitAllNormal();
		this.driver.await("the index is compared under load", () -> this.reader.count(IndexReader.EQUAL_TO_SCAN) > 0);
	}

	private void verifyReplicas() {
		Map<Integer, Expected> expected = new HashMap<>();
		IntStream.range(0, ENTRIES).filter(Item::isConstant).forEach((id) -> expected.put(id, Expected.initial(id)));
		this.writers.forEach((writer) -> expected.putAll(writer.items()));
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			Contents contents = RetryingClient.get(id, "/items", Contents.class);
			assertThat(contents.writes()).as("writes at replica %d", id).isEqualTo(this.history.size());
			assertThat(contents.items().size()).as("items at replica %d", id).isEqualTo(expected.size());
			for (Item item : contents.items()) {
				Objects.requireNonNull(expected.get(item.id()), () -> item + " was removed, but exists")
					.verifyMigrated(item, id);
			}
			assertThat(RetryingClient.get(id, "/comparison?stale=false", Comparison.class))
				.as("index of replica %d", id)
				.isEqualTo(new Comparison(expected.size(), expected.size(), List.of()));
		}
		print("Each replica has all %d writes, %d entries in the new form, and an index that equals a scan",
				this.history.size(), expected.size());
	}

	/**
	 * Wait for a job to make progress, and check that commands ran between its batches.
	 */
	private void watchBatches(String job, DoubleSupplier progress, double target) throws Exception {
		long start = System.nanoTime();
		// Between these times, the job had run its first batch but not its last
		List<Long> unfinished = new ArrayList<>();
		this.driver.await(job + " is done", () -> {
			long before = System.nanoTime();
			double fraction = progress.getAsDouble();
			if (fraction > 0 && fraction < 1) {
				unfinished.add(unfinished.isEmpty() ? System.nanoTime() : before);
			}
			return fraction >= target;
		});
		long end = System.nanoTime();
		assertThat(unfinished).as("observations of %s in progress", job).hasSizeGreaterThan(1);
		long between = this.history.stream()
			.filter((write) -> write.startNanos() - unfinished.get(0) > 0
					&& write.endNanos() - unfinished.get(unfinished.size() - 1) < 0)
			.count();
		assertThat(between).as("commands between the batches of %s", job).isPositive();
		this.measurements.add(new Interval("during " + job, start, end));
	}

	private void printLatencies(Interval interval) {
		long[] millis = this.history.stream()
			.filter((write) -> write.startNanos() - interval.startNanos() >= 0
					&& write.startNanos() - interval.endNanos() < 0)
			.mapToLong((write) -> TimeUnit.NANOSECONDS.toMillis(write.endNanos() - write.startNanos()))
			.sorted()
			.toArray();
		System.out.printf("%d commands %s: median %d ms, 99th percentile %d ms, longest %d ms%n", millis.length,
				interval.name(), millis[millis.length / 2], millis[millis.length * 99 / 100],
				millis[millis.length - 1]);
	}

	/**
	 * Replace a process as a rolling deployment does, and wait until it has recovered.
	 */
	private void replace(int id, String... release) throws Exception {
		this.group.process(id).stop();
		this.group.restart(id, release);
		this.driver.awaitAllNormal();
	}

	private List<Integer> backupsThenPrimary() throws Exception {
		int primary = this.driver.awaitPrimary();
		return IntStream.rangeClosed(1, LocalGroup.MEMBERS)
			.mapToObj((i) -> (primary + i) % LocalGroup.MEMBERS)
			.toList();
	}

	private void awaitWrites(int count) throws Exception {
		int target = this.history.size() + count;
		this.driver.await(count + " more writes are acknowledged", () -> this.history.size() >= target);
	}

	private static int level(int replica) {
		return GroupDriver.describe(replica, "").required("versions").path("level").asInt(0);
	}

	private static double progressOfIndex(int replica) {
		return GroupDriver.describe(replica, "/indexes").at("/indexes/0/progress").asDouble(0);
	}

	private static double progressOfMigration(int replica) {
		return migration(replica).path("progress").asDouble(0);
	}

	private static JsonNode migration(int replica) {
		return GroupDriver.describe(replica, "/migrations").at("/migrations/0");
	}

	private void print(String format, Object... arguments) {
		System.out.printf("%4d s  %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - this.startNanos),
				format.formatted(arguments));
	}

	/**
	 * A time without kills and restarts, for which the latency of commands is reported.
	 */
	private record Interval(String name, long startNanos, long endNanos) {
	}

}
