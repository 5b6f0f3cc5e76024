package dev.viewstamped.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.ValueWriter.Shape;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fills three replicas with heaps of 256 MB with logged-in sessions, and operates the
 * group in that state.
 * <p>
 * It writes, kills the primary, restarts each replica, and lets all sessions expire at
 * once. One case has attributes that do not compress.
 */
class SessionCapacityVerification {

	private static final int USERS_PER_REQUEST = 250;

	private static final int THREADS = 12;

	/** The number of users of each range who have logged in, by the first of them. */
	private final Map<Integer, Integer> ranges = new ConcurrentHashMap<>();

	private final ValueWriter data = new ValueWriter("data", new Shape(50_000, 100_000, 1, false), new Random(0));

	@ParameterizedTest
	@CsvSource({ "0,59440", "8192,9000" })
	void groupWorksWhenItIsFullOfLogins(int noiseBytes, int minSessions) throws Exception {
		Program program = new Program(FullShopApplication.class,
				List.of("-Xmx256m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError"));
		try (LocalGroup group = new LocalGroup(program, "sessions-" + noiseBytes, LocalGroup.MEMBERS,
				"--management.endpoints.web.exposure.include=vr"); GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			Browser user = new Browser();
			driver.await("a user has logged in", () -> user.logIn(0, "ann"));
			int sessions = fill(noiseBytes);
			System.out.printf("%d sessions in %d bytes, with %d MB of live heap%n", sessions, sessionBytes(),
					group.process(0).liveHeapBytes() >> 20);
			assertThat(sessions).isGreaterThanOrEqualTo(minSessions);
			assertLoginIsRefusedClearly(driver);
			IntStream.range(0, 100).forEach((i) -> write());

			driver.repeat(Duration.ofMillis(500), () -> assertLoggedIn(user));
			int primary = driver.awaitPrimary();
			group.process(primary).kill();
			restart(group, driver, primary);
			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				group.process(id).stop();
				restart(group, driver, id);
			}
			driver.finishLoad();
			assertThat(sumOverRanges("/users/logged-in?")).isEqualTo(sessions);
			this.data.verify(0);

			expireAll(driver, sessions);
			assertLoggedIn(user);
			driver.await("a user can log in again", () -> new Browser().logIn(0, "bob"));
		}
	}

	private int fill(int noiseBytes) throws Exception {
		AtomicInteger next = new AtomicInteger();
		inParallel(() -> {
			for (int added = USERS_PER_REQUEST; added == USERS_PER_REQUEST;) {
				int from = next.getAndAdd(USERS_PER_REQUEST);
				added = call("/users/log-in?noiseBytes=" + noiseBytes, from, USERS_PER_REQUEST);
				this.ranges.put(from, added);
			}
		});
		return this.ranges.values().stream().mapToInt(Integer::intValue).sum();
	}

	/** The last bytes are enough for a few login pages. */
	private static void assertLoginIsRefusedClearly(GroupDriver driver) throws Exception {
		AtomicInteger users = new AtomicInteger();
		driver.await("logins fail", () -> !new Browser().logIn(0, "late" + users.incrementAndGet()));
		Response visit = new Browser().get(1, "/visit?bytes=2000");
		assertThat(visit.status()).isEqualTo(507);
		assertThat(visit.body()).contains("session-storage-full");
		assertThat(new Browser().get(2, "/login").status()).isIn(200, 507);
	}

	private void write() {
		assertThat(QuotaVerification.retry(() -> this.data.add(anyReplica())).status()).isEqualTo(200);
	}

	private static void assertLoggedIn(Browser user) {
		assertThat(QuotaVerification.retry(() -> user.get(anyReplica(), "/me"))).isEqualTo(new Response(200, "ann"));
	}

	private void restart(LocalGroup group, GroupDriver driver, int id) throws Exception {
		group.restart(id);
		driver.awaitAllNormal();
		write();
	}

	private void expireAll(GroupDriver driver, int sessions) throws Exception {
		Instant at = Instant.now().plusMillis(sessions / 4);
		assertThat(sumOverRanges("/users/time-out?at=" + at)).isEqualTo(sessions);
		while (sessionBytes() > 100_000) {
			long before = sessionBytes();
			driver.await("more sessions have expired", () -> sessionBytes() < Math.max(before - 10_000_000, 100_000));
		}
		System.out.printf("They had expired %d s after their timeout%n",
				Duration.between(at, Instant.now()).toSeconds());
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			int instance = id;
			driver.await("the listener has seen all of them",
					() -> new Browser().get(instance, "/users/expired").body().equals(Integer.toString(sessions)));
		}
	}

	private int sumOverRanges(String path) throws Exception {
		Queue<Map.Entry<Integer, Integer>> left = new ConcurrentLinkedQueue<>(this.ranges.entrySet());
		AtomicInteger sum = new AtomicInteger();
		inParallel(() -> Stream.generate(left::poll)
			.takeWhile(Objects::nonNull)
			.forEach((range) -> sum.addAndGet(call(path, range.getKey(), range.getValue()))));
		return sum.get();
	}

	private static int call(String path, int from, int users) {
		Response response = new Browser().get(anyReplica(), "%s&from=%d&to=%d".formatted(path, from, from + users));
		assertThat(response.status()).as(response.body()).isEqualTo(200);
		return Integer.parseInt(response.body());
	}

	private static void inParallel(Runnable work) throws Exception {
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			for (Future<Object> done : threads.invokeAll(Collections.nCopies(THREADS, Executors.callable(work)))) {
				done.get();
			}
		}
		finally {
			threads.shutdownNow();
		}
	}

	private static long sessionBytes() {
		return GroupDriver.describe(0, "").at("/state/areas/sessions/sizeBytes").asLong(Long.MAX_VALUE);
	}

	private static int anyReplica() {
		return ThreadLocalRandom.current().nextInt(LocalGroup.MEMBERS);
	}

}
