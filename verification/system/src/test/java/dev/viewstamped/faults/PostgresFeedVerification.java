package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Adds the manual's archive to three processes that have 100,000 entries and take writes.
 * Kills the primary twice, and stops PostgreSQL for a minute.
 * <p>
 * In the end, the table must equal the map, and its history must have every change that
 * was acknowledged since the feed started. Needs Debian's {@code postgresql}.
 */
class PostgresFeedVerification {

	private static final int ENTRIES = 100_000;

	private static final int PORT = LocalGroup.uri(0, "/").getPort() + 10;

	private static final String URL = "jdbc:postgresql://127.0.0.1:%s/postgres?user=test".formatted(PORT);

	private final DriverManagerDataSource database = new DriverManagerDataSource(URL);

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final AtomicLong numbers = new AtomicLong();

	private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

	private volatile boolean feedHasStarted;

	@Test
	void tableEqualsTheMapAndHasEveryChange(@TempDir Path directory) throws Exception {
		postgres("start", directory);
		try (LocalGroup group = new LocalGroup(new Program(ArchivedApplication.class, List.of("-Xmx1g")),
				"postgres-feed", LocalGroup.MEMBERS, "--vr.storage.mode=durable", "--database=" + URL,
				"--management.endpoints.web.exposure.include=vr"); GroupDriver driver = new GroupDriver(group)) {
			new ResourceDatabasePopulator(new ClassPathResource("com/example/data/schema.sql")).execute(this.database);
			this.jdbc.update("insert into orders values (gen_random_uuid(), 'left over', 0, '2020-01-01')");
			driver.awaitAllNormal();
			for (int from = 0; from < ENTRIES; from += 2000) {
				String path = "/fill/%s/%s".formatted(from, from + 2000);
				driver.await("the map is filled", () -> new Browser().send(0, "POST", path, null).status() == 200);
			}
			for (int writer = 0; writer < 4; writer++) {
				driver.repeat(Duration.ofMillis(10), this::write);
			}
			Program archiving = new Program(ArchivedApplication.class, List.of("-Xmx1g", "-Darchive=true"));
			int primary = driver.awaitPrimary();
			for (int i = 1; i <= LocalGroup.MEMBERS; i++) {
				int id = (primary + i) % LocalGroup.MEMBERS;
				group.process(id).stop();
				group.restart(id, archiving);
				driver.awaitAllNormal();
			}
			this.feedHasStarted = true;
			killPrimary(group, driver, archiving);
			postgres("stop", directory);
			try {
				long stoppedNanos = System.nanoTime();
				killPrimary(group, driver, archiving);
				driver.await("a minute has passed", () -> System.nanoTime() - stoppedNanos > 60e9);
			}
			finally {
				postgres("start", directory);
			}
			for (int part = 1; part <= 4; part++) {
				long entries = ENTRIES * part / 5;
				driver.await("entries have arrived",
						() -> events().at("/feeds/0/existing/entries").asLong(0) > entries);
			}
			driver.await("the feed follows", () -> events().at("/feeds/0/state").asString("").equals("following"));
			driver.finishLoad();
			driver.await("the outbox is empty", () -> events().has("listeners") && events().get("listeners").isEmpty());
			check();
		}
		finally {
			postgres("stop", directory);
		}
	}

	/** Change one of a few keys, or any other, or remove an entry that exists. */
	private void write() {
		long number = this.numbers.incrementAndGet();
		boolean removes = number % 10 == 0;
		long id = removes ? 1 + number / 5 : 2 * (number * 7919 % ((number % 2 == 0) ? 10 : ENTRIES));
		boolean counts = this.feedHasStarted;
		int status = new Browser()
			.send((int) (number % LocalGroup.MEMBERS), removes ? "DELETE" : "POST",
					"/orders/" + id + (removes ? "" : "/" + number), null)
			.status();
		if (status == 200 && counts) {
			this.acknowledged.add(new UUID(0, id) + " " + (removes ? "" : number));
		}
	}

	private static void killPrimary(LocalGroup group, GroupDriver driver, Program program) throws Exception {
		System.out.println("Killing the primary at " + events());
		int primary = driver.awaitPrimary();
		group.process(primary).kill();
		group.restart(primary, program);
		driver.awaitAllNormal();
	}

	private static JsonNode events() {
		return GroupDriver.describe(0, "/events");
	}

	private void check() {
		Set<String> entries = new Browser().get(0, "/orders").body().lines().collect(Collectors.toSet());
		Set<String> rows = strings("select concat(id, ' ', customer, ' ', cents) from orders");
		assertThat(entries.size()).isGreaterThan(ENTRIES * 9 / 10);
		assertThat(without(entries, rows)).as("entries that the table lacks").isEmpty();
		assertThat(without(rows, entries)).as("rows that the map lacks").isEmpty();
		Set<String> history = strings("select concat(order_id, ' ', cents) from order_history where cause = 'COMMAND'");
		assertThat(this.acknowledged).isNotEmpty();
		assertThat(without(this.acknowledged, history)).as("changes that the history lacks").isEmpty();
		System.out.printf("%s rows, %s acknowledged changes, and %s in the history%n", rows.size(),
				this.acknowledged.size(), history.size());
	}

	private Set<String> strings(String query) {
		return new HashSet<>(this.jdbc.query(query, (row, _) -> row.getString(1)));
	}

	private static List<String> without(Set<String> all, Set<String> others) {
		return all.stream().filter((each) -> !others.contains(each)).limit(20).toList();
	}

	private static void postgres(String action, Path directory) throws IOException, InterruptedException {
		Path log = Path.of("target", "postgres.log");
		Process script = new ProcessBuilder("../postgres", action, directory.toString(), String.valueOf(PORT))
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
			.start();
		assertThat(script.waitFor()).as("exit code of the script, whose output is in %s", log).isZero();
	}

}
