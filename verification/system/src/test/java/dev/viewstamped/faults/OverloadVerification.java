package dev.viewstamped.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.Program;
import dev.viewstamped.faults.harness.RetryingClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Strains one or all of three processes in the ways that a busy day does. Each test ends
 * by checking that every acknowledged command has happened once, and no refused one.
 */
class OverloadVerification extends AbstractRegisterVerification {

	private static final int SECOND_PORT = StrainedApplication.SECOND_PORT;

	private static final int CAPACITY = 1000 / StrainedApplication.SLOW_MILLIS;

	private static final int OVERLOAD_SECONDS = 30;

	private static final int REQUEST_THREADS = 10;

	private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

	private final AtomicInteger numbers = new AtomicInteger();

	private volatile boolean loaded = true;

	@ParameterizedTest
	@ValueSource(doubles = { 1.5, 10 })
	void slowHandlerIsCalledMoreOftenThanFits(double timesCapacity) throws Exception {
		startGroup(List.of(members()));
		int primary = primary();
		int flooded = (primary + 1) % 3;
		int healthy = (primary + 2) % 3;
		for (int id : List.of(flooded, healthy)) {
			assertThat(send(id, "/lock/of-" + id).status()).isEqualTo(200);
		}
		double normalMillis = medianMillis(healthy, 300);
		medianMillis(flooded, 300);
		List<Future<List<Double>>> visitors = Stream.of(flooded, healthy)
			.map((id) -> this.threads.submit(() -> visit(id)))
			.toList();
		List<Future<Call>> cheap = new ArrayList<>();
		List<Future<Call>> slow = new ArrayList<>();
		long start = System.nanoTime();
		int count = (int) (timesCapacity * CAPACITY * OVERLOAD_SECONDS);
		for (int i = 0; i < count; i++) {
			TimeUnit.NANOSECONDS
				.sleep(start + TimeUnit.SECONDS.toNanos(OVERLOAD_SECONDS) * i / count - System.nanoTime());
			slow.add(this.threads.submit(() -> call(flooded, "slow")));
			if (i % (count / 100) == 0) {
				cheap.add(this.threads.submit(() -> call(flooded, "cheap")));
			}
		}
		long end = System.nanoTime();
		List<Call> outcomes = results(slow);
		double drainedSeconds = (System.nanoTime() - end) / 1e9;
		this.loaded = false;
		double goodput = outcomes.stream()
			.filter((call) -> call.status == 200 && call.endNanos > (start + end) / 2 && call.endNanos <= end)
			.count() / (CAPACITY * OVERLOAD_SECONDS / 2.0);
		long unknown = outcomes.stream().filter(Call::isUnknown).count();
		System.out.printf(
				"At %.1f times the capacity: %.2f of it succeeded in the second half, and %d of %d outcomes were unknown. Calls were refused after a median of %.0f ms. The last ended %.1f s after the load. A call then took %.1f ms, and %.1f ms before%n",
				timesCapacity, goodput, unknown, count,
				percentile(outcomes.stream().filter((call) -> call.status == 429).map(Call::millis).toList(), 50),
				drainedSeconds, medianMillis(flooded, 20), normalMillis);
		assertThat(goodput).as("successes over the capacity").isGreaterThan(0.8);
		assertThat(unknown).as("unknown outcomes").isLessThan(count / 100);
		for (List<Double> millis : results(visitors)) {
			System.out.printf("%d session writes took %.0f ms at the 99th percentile%n", millis.size(),
					percentile(millis, 99));
		}
		assertThat(results(cheap)).as("cheap commands").allMatch((call) -> call.status == 200);
		for (int id : List.of(flooded, healthy)) {
			assertThat(send(id, "/unlock").body()).as("member %d has kept its lock", id).isEqualTo("true");
		}
		checkCalls();
	}

	/**
	 * Write to a session until the load ends.
	 * @return how long each request took
	 */
	private List<Double> visit(int id) throws InterruptedException {
		Browser browser = new Browser();
		List<Double> millis = new ArrayList<>();
		while (this.loaded) {
			long start = System.nanoTime();
			Response response = browser.send(id, "POST", "/visit", "");
			millis.add((System.nanoTime() - start) / 1e6);
			assertThat(response).isEqualTo(new Response(200, Integer.toString(millis.size())));
			Thread.sleep(17);
		}
		return millis;
	}

	@Test
	void primaryIsThrottled() throws Exception {
		startGroup(List.of(members()));
		int throttled = primary();
		List<Integer> healthy = List.of((throttled + 1) % 3, (throttled + 2) % 3);
		healthy.forEach((id) -> medianMillis(id, 1000));
		double normalMillis = healthy.stream().mapToDouble((id) -> medianMillis(id, 200)).average().orElseThrow();
		Future<?> writer = this.threads.submit(() -> write(healthy.get(0)));
		long start = System.nanoTime();
		Process throttle = process(throttled).throttle();
		try {
			await("another member is the primary", () -> healthy.stream().anyMatch(GroupDriver::isPrimary));
			Duration took = Duration.ofNanos(System.nanoTime() - start);
			TimeUnit.NANOSECONDS.sleep(Duration.ofSeconds(10).minus(took).toNanos());
			double millis = healthy.stream().mapToDouble((id) -> medianMillis(id, 200)).average().orElseThrow();
			System.out.printf("The primary handed over after %d ms. A call then took %.1f ms, and %.1f ms before%n",
					took.toMillis(), millis, normalMillis);
			assertThat(took).isLessThan(Duration.ofSeconds(10));
			assertThat(GroupDriver.describe(throttled, "").at("/condition/code").asString()).isEqualTo("slow-process");
		}
		finally {
			throttle.getOutputStream().close();
			throttle.waitFor();
		}
		this.loaded = false;
		writer.get();
		assertThat(this.calls).allMatch((call) -> call.status == 200);
		assertThat(logs()).contains("slow-process").doesNotContain("clock");
		checkCalls();
	}

	@Test
	void membersPauseWhileAllRequestThreadsAreBusy() throws Exception {
		startGroup(List.of(members(), "--server.tomcat.threads.max=" + REQUEST_THREADS,
				"--logging.level.dev.viewstamped.internal.transport=info"));
		for (int i = 0; i < 3 * 2 * REQUEST_THREADS; i++) {
			int id = i % 3;
			this.threads.submit(() -> {
				while (this.loaded) {
					new Browser().get(id, "/report");
				}
			});
		}
		IntStream.range(0, 3).forEach((id) -> this.threads.submit(() -> write(SECOND_PORT + id)));
		TimeUnit.SECONDS.sleep(1);
		pause(0, 2);
		pause(1, 2);
		pause(2, 9);
		System.out.printf("After the short pauses, all members served within %d ms%n", awaitService().toMillis());
		assertThat(logs()).contains("was paused", " is up").doesNotContain(" is down");
		pause(0, 11);
		pause(1, 11);
		System.out.printf("After the long pauses, all members served within %d ms%n", awaitService().toMillis());
		assertThat(logs()).contains("reopening its connections").doesNotContain("/recovery");
		// Virtual threads have no pool, so a new connection never waits for one
		if (!Boolean.parseBoolean(System.getenv("SPRING_THREADS_VIRTUAL_ENABLED"))) {
			assertThat(logs()).contains("so it is busy or paused");
		}
		this.loaded = false;
		checkCalls();
	}

	/**
	 * A member that was paused must not take the messages in its sockets for signs of
	 * life.
	 */
	@Test
	void othersFailWhileAMemberIsPaused() throws Exception {
		startGroup(List.of(members()));
		int paused = (primary() + 1) % 3;
		medianMillis(paused, 20);
		checkCalls();
		process(paused).signal("STOP");
		TimeUnit.SECONDS.sleep(1);
		for (int other : List.of((paused + 1) % 3, (paused + 2) % 3)) {
			process(other).signal("STOP");
		}
		TimeUnit.SECONDS.sleep(1);
		process(paused).signal("CONT");
		TimeUnit.MILLISECONDS.sleep(500);
		assertThat(GroupDriver.describe(paused, "").at("/quorum/reachable").asInt()).isOne();
	}

	@Test
	void applicationRunsOutOfMemory() throws Exception {
		List<String> arguments = List.of("--discovered=" + String.join(",", addresses(IntStream.range(0, 3))),
				"--vr.transport.secret=" + "s".repeat(32));
		startGroup(arguments);
		int victim = (primary() + 1) % 3;
		this.threads.submit(() -> write((victim + 1) % 3));
		send(victim, "/lookups/fail");
		assertThat(discoversAgain(victim)).as("discovery has resumed").isTrue();
		send(victim, "/exhaust");
		boolean resumed = discoversAgain(victim);
		System.out
			.println("After its heap was full, the member has " + (resumed ? "resumed" : "failed its liveness probe"));
		if (!resumed) {
			kill(victim);
			startMember(victim, arguments);
		}
		// The second port may have lost its poller, which belongs to Tomcat
		await("the member serves", () -> call(victim, "cheap").status == 200);
		this.loaded = false;
		checkCalls();
	}

	/**
	 * Wait until a member has looked up the addresses again, or has failed its liveness
	 * probe. It also fails that if the web server has lost a thread of its own.
	 */
	private boolean discoversAgain(int id) throws InterruptedException {
		Set<Response> lookups = new HashSet<>();
		for (int attempt = 0; lookups.size() < 3; attempt++) {
			assertThat(attempt).as("member %d is live, and discovers nothing", id).isLessThan(300);
			if (new Browser().get(id, "/actuator/health/liveness").status() != 200) {
				return false;
			}
			lookups.add(new Browser().get(id, "/lookups"));
			TimeUnit.MILLISECONDS.sleep(100);
		}
		return true;
	}

	private static String members() {
		return "--vr.members=" + String.join(",", addresses(IntStream.range(0, 3)));
	}

	private void startGroup(List<String> arguments) throws Exception {
		for (int id = 0; id < 3; id++) {
			startMember(id, arguments);
		}
		awaitNormal(3);
		await("all members are ready", () -> IntStream.range(0, 3)
			.allMatch((id) -> new Browser().get(id, "/actuator/health/readiness").status() == 200));
	}

	private void startMember(int id, List<String> arguments) throws IOException {
		start(new Program(StrainedApplication.class, List.of("-Xmx192m", "-XX:+UseSerialGC")), id, arguments);
	}

	private void pause(int id, int seconds) throws Exception {
		process(id).signal("STOP");
		TimeUnit.SECONDS.sleep(seconds);
		process(id).signal("CONT");
	}

	private Duration awaitService() {
		long start = System.nanoTime();
		IntStream.range(0, 3)
			.forEach((id) -> await("member " + id + " serves", () -> call(SECOND_PORT + id, "cheap").status == 200));
		return Duration.ofNanos(System.nanoTime() - start);
	}

	private String logs() throws IOException {
		return process(0).readLog() + process(1).readLog() + process(2).readLog();
	}

	private void write(int id) {
		while (this.loaded) {
			call(id, "cheap");
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
		}
	}

	private double medianMillis(int id, int count) {
		return percentile(Stream.generate(() -> call(id, "cheap").millis()).limit(count).toList(), 50);
	}

	private Call call(int id, String command) {
		int number = this.numbers.incrementAndGet();
		long start = System.nanoTime();
		Call call = new Call(number, send(id, "/" + command + "/" + number).status(), start, System.nanoTime());
		this.calls.add(call);
		return call;
	}

	private void checkCalls() {
		List<Call> finished = List.copyOf(this.calls);
		for (int id = 0; id < 3; id++) {
			JsonNode counts = RetryingClient.get(id, "/counts", JsonNode.class);
			for (Call call : finished) {
				assertThat(counts.path(Integer.toString(call.number)).asInt(0))
					.as("executions of %s at member %d", call, id)
					.isBetween((call.status == 200) ? 1 : 0, (call.status == 200 || call.isUnknown()) ? 1 : 0);
			}
		}
		System.out.println("Checked the calls with these statuses: "
				+ finished.stream().collect(Collectors.groupingBy(Call::status, Collectors.counting())));
	}

	private static <T> List<T> results(List<Future<T>> futures) throws Exception {
		List<T> results = new ArrayList<>();
		for (Future<T> future : futures) {
			results.add(future.get());
		}
		return results;
	}

	private static double percentile(List<Double> values, int percent) {
		return values.stream().sorted().skip(values.size() * (long) percent / 100).findFirst().orElse(Double.NaN);
	}

	@Override
	String logDirectory() {
		return "overload";
	}

	private record Call(int number, int status, long startNanos, long endNanos) {

		boolean isUnknown() {
			return this.status != 200 && this.status != 429 && this.status != 503;
		}

		double millis() {
			return (this.endNanos - this.startNanos) / 1e6;
		}

	}

}
