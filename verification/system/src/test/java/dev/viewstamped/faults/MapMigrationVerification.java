package dev.viewstamped.faults;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.RetryingClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the recipe in {@code docs/operations/groups.md} that migrates a map, under
 * load.
 * <p>
 * No entry or change may be lost. {@code -Dgroups.migrated-entries} sets the size of the
 * map.
 */
class MapMigrationVerification extends AbstractRegisterVerification {

	private static final int ENTRIES = Integer.getInteger("groups.migrated-entries", 100_000);

	/** The load also creates customers. */
	private static final int CUSTOMERS = ENTRIES + ENTRIES / 10;

	private static final int WRITERS = 4;

	private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(CUSTOMERS);

	private final AtomicIntegerArray unknown = new AtomicIntegerArray(CUSTOMERS);

	private final Set<Integer> serving = ConcurrentHashMap.newKeySet();

	private volatile boolean running = true;

	@Override
	String logDirectory() {
		return "groups";
	}

	@Test
	void noEntryAndNoChangeIsLost() throws Exception {
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			start(id, PointsReleases.First.class, 1);
			this.serving.add(id);
		}
		awaitNormal(LocalGroup.MEMBERS);
		fill(ENTRIES);
		List<Future<?>> load = Stream.<Future<?>>generate(() -> this.threads.submit(this::addPoints))
			.limit(WRITERS)
			.toList();
		deploy(PointsReleases.Second.class, 2);
		assertThat(size("customer-points")).as("entries in the new map while a rollback is possible").isZero();
		await("the level rises", () -> new Browser().send(0, "POST", "/actuator/vr/upgrade", null).status() == 202);
		await("the first entries have moved", () -> size("customer-points") > 0);
		long start = System.nanoTime();
		await("the old map is empty", () -> size("points") == 0);
		System.out.printf("%d entries moved in %d ms%n", ENTRIES,
				TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
		deploy(PointsReleases.Third.class, 3);
		this.running = false;
		for (Future<?> writer : load) {
			writer.get();
		}
		verifyPoints();
	}

	private void start(int id, Class<?> application, int release) throws IOException {
		start(StarterPrograms.of(application, "512m"), id,
				List.of("--vr.members=" + String.join(",", addresses(IntStream.range(0, LocalGroup.MEMBERS))),
						"--vr.upgrade.soak=never", "--vr.application.release=" + release + ".0",
						"--vr.application.level=" + ((release > 1) ? 1 : 0)));
	}

	private void deploy(Class<?> application, int release) throws Exception {
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			this.serving.remove(id);
			Objects.requireNonNull(this.processes.remove(id)).stop();
			start(id, application, release);
			awaitNormal(LocalGroup.MEMBERS);
			this.serving.add(id);
		}
	}

	private static long size(String map) {
		return RetryingClient.get(0, "/actuator/vr/maps", JsonNode.class)
			.path("maps")
			.valueStream()
			.filter((listed) -> listed.path("name").asString().equals(map))
			.findFirst()
			.orElseThrow()
			.path("entries")
			.asLong();
	}

	private void addPoints() {
		while (this.running && !Thread.currentThread().isInterrupted()) {
			List<Integer> ids = List.copyOf(this.serving);
			int customer = ThreadLocalRandom.current().nextInt(CUSTOMERS);
			Response response = send(ids.get(customer % ids.size()), "/points/c" + customer);
			switch (response.status()) {
				case 200 -> this.acknowledged.incrementAndGet(customer);
				case 504, Response.NONE -> this.unknown.incrementAndGet(customer);
				default -> assertThat(response.status()).as(response.body()).isIn(429, 503);
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
		}
	}

	private void verifyPoints() {
		for (int from = 0; from < CUSTOMERS; from += ENTRIES_PER_COMMAND) {
			int to = Math.min(CUSTOMERS, from + ENTRIES_PER_COMMAND);
			long[] points = RetryingClient.get(0, "/points?from=%d&to=%d".formatted(from, to), long[].class);
			for (int customer = from; customer < to; customer++) {
				long least = ((customer < ENTRIES) ? 1 : 0) + this.acknowledged.get(customer);
				assertThat(points[customer - from]).as("points of customer %d", customer)
					.isBetween(least, least + this.unknown.get(customer));
			}
		}
		int changes = IntStream.range(0, CUSTOMERS).map(this.acknowledged::get).sum();
		assertThat(changes).isPositive();
		System.out.printf("%d acknowledged changes survived%n", changes);
	}

}
