package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.ValueWriter.Shape;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Floods three replicas that have small heaps and the default quota with new visitors,
 * and then with large commands as well.
 * <p>
 * A backup and the primary are killed meanwhile. No replica may run out of memory, users
 * must stay logged in and be able to log in, every acknowledged value must be readable,
 * and writes must resume after values are removed.
 * <p>
 * The options start with {@code -Dquota.}: {@code seconds} is the least duration of the
 * flood, {@code storage} the storage mode, and {@code collector} one of G1, Serial and
 * Parallel. {@code visitors} threads create sessions of {@code session-size}.
 * {@code writers} threads write {@code entries-per-command} values between
 * {@code min-value-size} and {@code max-value-size}. With {@code echo}, each command
 * returns its value, and with {@code listener}, each replica listens for changes.
 * <p>
 * Prints each process's peak heap after a full collection. The logs and any heap dumps
 * are in {@code target/quota}.
 */
class QuotaVerification {

	private static final Duration TIME = Duration.ofSeconds(Long.getLong("quota.seconds", 180));

	private static final String STORAGE = System.getProperty("quota.storage", "memory");

	private static final String COLLECTOR = System.getProperty("quota.collector", "G1");

	private static final int VISITORS = Integer.getInteger("quota.visitors", 8);

	private static final int SESSION_BYTES = bytes("quota.session-size", "8KB");

	private static final int WRITERS = Integer.getInteger("quota.writers", 32);

	private static final Shape SHAPE = new Shape(bytes("quota.min-value-size", "64KB"),
			bytes("quota.max-value-size", "1000KB"), Integer.getInteger("quota.entries-per-command", 1),
			Boolean.getBoolean("quota.echo"));

	private static final boolean LISTENER = Boolean.getBoolean("quota.listener");

	private static final int HEAP_MEGABYTES = 256;

	private static final long MIN_APPLICATION_BYTES = DataSize.ofMegabytes(32).toBytes();

	private static final int USERS = 5;

	/** Leaves some CPU time for a replica that is restarting. */
	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(500);

	private static final Duration COLLECTION_INTERVAL = Duration.ofSeconds(3);

	private static final Pattern FULL_COLLECTION = Pattern.compile("Pause Full .*->(\\d+)M");

	/** The number of responses by request type and status. */
	private final Map<String, Long> responses = new ConcurrentSkipListMap<>();

	private final List<Browser> users = new ArrayList<>();

	private final ValueWriter earlyData = new ValueWriter("early", new Shape(100, 1000, 1, false), new Random(0));

	private final List<ValueWriter> writers = IntStream.range(0, WRITERS)
		.mapToObj((i) -> new ValueWriter("w" + i, SHAPE, new Random(i)))
		.toList();

	private static int bytes(String property, String defaultSize) {
		return Math.toIntExact(DataSize.parse(System.getProperty(property, defaultSize)).toBytes());
	}

	@Test
	void groupSurvivesFloods() throws Exception {
		System.out.printf("%d s, %s, %s, %d visitors with %d bytes, %d writers of %s%n", TIME.toSeconds(), STORAGE,
				COLLECTOR, VISITORS, SESSION_BYTES, WRITERS, SHAPE);
		List<String> jvmOptions = List.of("-Xmx" + HEAP_MEGABYTES + "m", "-XX:+Use" + COLLECTOR + "GC",
				"-XX:+ExitOnOutOfMemoryError", "-XX:+HeapDumpOnOutOfMemoryError", "-XX:HeapDumpPath=target/quota",
				"-Xlog:gc:file=target/quota/gc-%p.log");
		try (LocalGroup group = new LocalGroup(new Program(FloodedApplication.class, jvmOptions), "quota",
				LocalGroup.MEMBERS, "--vr.storage.mode=" + STORAGE, "--listener=" + LISTENER,
				"--management.endpoints.web.exposure.include=vr"); GroupDriver driver = new GroupDriver(group)) {
			try {
				prepare(driver);
				flood(group, driver);
				verifyAfterFlood(driver);
				group.processes().forEach(ChildProcess::checkAlive);
			}
			finally {
				report(group.folder());
			}
		}
	}

	private void prepare(GroupDriver driver) throws Exception {
		driver.awaitAllNormal();
		for (int i = 0; i < USERS; i++) {
			this.users.add(logIn(driver, "user" + i));
			assertThat(retry(() -> this.earlyData.add(anyReplica())).status()).isEqualTo(200);
		}
	}

	private void flood(LocalGroup group, GroupDriver driver) throws Exception {
		long start = System.nanoTime();
		driver.repeat(Duration.ofMillis(500), () -> verifyUsersAndEarlyData(anyReplica()));
		driver.repeat(COLLECTION_INTERVAL.dividedBy(LocalGroup.MEMBERS),
				() -> new Browser().get(anyReplica(), "/collect"));
		for (int i = 0; i < VISITORS; i++) {
			driver.repeat(Duration.ZERO,
					() -> count("visit", (id) -> new Browser().get(id, "/visit?bytes=" + SESSION_BYTES)));
		}
		awaitSixths(driver, start, 2);
		logIn(driver, "during-visitors");
		print("after the visitors");
		for (ValueWriter writer : this.writers) {
			driver.repeat(Duration.ZERO, () -> {
				count("add", writer::add);
				for (int i = 0; i < 3; i++) {
					count("overwrite", writer::overwrite);
				}
			});
		}
		driver.await("the quota refuses a command", () -> this.responses.containsKey("add " + ValueWriter.STATE_FULL));
		awaitSixths(driver, start, 3);
		print("at the quota");
		killAndRecover(group, driver, "backup", (driver.awaitPrimary() + 1) % LocalGroup.MEMBERS);
		awaitSixths(driver, start, 4);
		killAndRecover(group, driver, "primary", driver.awaitPrimary());
		logIn(driver, "during-commands");
		awaitSixths(driver, start, 6);
		driver.finishLoad();
		System.out.printf("The flood took %d s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
	}

	private void verifyAfterFlood(GroupDriver driver) throws Exception {
		print("after the flood");
		assertThat(GroupDriver.describe(driver.awaitPrimary(), "").at("/state/areas/application/sizeBytes").asLong())
			.as("bytes of application data")
			.isGreaterThanOrEqualTo(MIN_APPLICATION_BYTES);
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			verifyUsersAndEarlyData(id);
			for (ValueWriter writer : this.writers) {
				writer.verify(id);
			}
		}
		ValueWriter late = new ValueWriter("late",
				new Shape(SHAPE.maxBytes(), SHAPE.maxBytes(), SHAPE.entries(), false), new Random(0));
		driver.await("the state is full", () -> late.add(anyReplica()).status() == ValueWriter.STATE_FULL);
		this.writers.forEach((writer) -> writer.removeAll(anyReplica()));
		assertThat(retry(() -> late.add(anyReplica())).status()).as("status of a write after removals").isEqualTo(200);
		late.verify(anyReplica());
		print("after removals");
	}

	private void verifyUsersAndEarlyData(int replica) {
		for (int i = 0; i < USERS; i++) {
			Browser user = this.users.get(i);
			assertThat(retry(() -> user.get(replica, "/me"))).isEqualTo(new Response(200, "user" + i));
		}
		this.earlyData.verify(replica);
	}

	private Browser logIn(GroupDriver driver, String user) throws Exception {
		Browser browser = new Browser();
		driver.await(user + " has logged in", () -> {
			boolean loggedIn = browser.logIn(anyReplica(), user);
			this.responses.merge(loggedIn ? "login succeeded" : "login failed", 1L, Long::sum);
			return loggedIn;
		});
		return browser;
	}

	private void killAndRecover(LocalGroup group, GroupDriver driver, String role, int id) throws Exception {
		group.process(id).checkAlive();
		group.process(id).kill();
		long start = System.nanoTime();
		group.restart(id);
		driver.awaitAllNormal();
		print("%s %d restarted and recovered in %d s".formatted(role, id,
				TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start)));
	}

	private void count(String kind, IntFunction<Response> request) {
		Response response = request.apply(anyReplica());
		this.responses.merge(kind + " " + response.status(), 1L, Long::sum);
		if (response.isTransientFailure()) {
			LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
		}
	}

	private void awaitSixths(GroupDriver driver, long startNanos, int sixths) throws Exception {
		while (System.nanoTime() - startNanos < TIME.toNanos() / 6 * sixths) {
			driver.checkAndPause();
		}
	}

	/**
	 * Retry a request until the response is not a transient failure.
	 */
	static Response retry(Supplier<Response> request) {
		return Awaitility.await()
			.atMost(GroupDriver.TIMEOUT)
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.until(request::get, (response) -> !response.isTransientFailure());
	}

	private static int anyReplica() {
		return ThreadLocalRandom.current().nextInt(LocalGroup.MEMBERS);
	}

	private static void print(String when) {
		JsonNode replica = GroupDriver.describe(anyReplica(), "");
		System.out.printf("%s: view %s, quota %s, application %s, sessions %s, log %s%n", when, replica.path("view"),
				replica.at("/state/quotaBytes"), replica.at("/state/areas/application/sizeBytes"),
				replica.at("/state/areas/sessions/sizeBytes"), replica.at("/log/bytes"));
	}

	private void report(Path folder) throws IOException {
		System.out.println("Responses by status (0 means no response): " + this.responses);
		for (String name : Objects.requireNonNull(folder.toFile().list((parent, file) -> file.startsWith("gc-")))) {
			IntSummaryStatistics used = FULL_COLLECTION.matcher(Files.readString(folder.resolve(name)))
				.results()
				.mapToInt((collection) -> Integer.parseInt(collection.group(1)))
				.summaryStatistics();
			if (used.getCount() > 0) {
				System.out.printf("%s: at most %d of %d MB in use after %d full collections%n", name, used.getMax(),
						HEAP_MEGABYTES, used.getCount());
			}
		}
	}

}
