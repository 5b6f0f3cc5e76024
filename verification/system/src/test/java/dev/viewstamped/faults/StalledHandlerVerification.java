package dev.viewstamped.faults;

import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.PipedOutput;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stalls a handler in three processes in memory mode. A supervisor restarts a process as
 * the liveness probe in {@code k8s/base/statefulset.yaml} would.
 * <p>
 * No probe may fail, nothing may be lost, and another command must succeed apart from one
 * failover. A loop that is stuck for good must get its restart.
 */
class StalledHandlerVerification extends AbstractRegisterVerification {

	private static final Duration STALL = Duration.ofSeconds(90);

	/** The longest time for which a failover may keep other commands from succeeding. */
	private static final Duration FAILOVER = Duration.ofSeconds(10);

	private static final Duration PROBE_PERIOD = Duration.ofSeconds(10);

	private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

	private static final int FAILURE_THRESHOLD = 6;

	private static final List<Integer> ALL = List.of(0, 1, 2);

	private final List<Integer> failedProbes = new CopyOnWriteArrayList<>();

	private final List<Integer> restarted = new CopyOnWriteArrayList<>();

	@Test
	void handlerWaitsOnASocket() throws Exception {
		startSupervised();
		int primary = primary();
		try (CheckedWriter writer = new CheckedWriter(3)) {
			try (ServerSocket silent = new ServerSocket(0)) {
				assertOthersSucceedBeside("/work?port=" + silent.getLocalPort(), (primary + 1) % 3);
				assertThat(health(primary(), "").body()).contains("'probe.work' is refused", "Probes.work(");
			}
			assertAsBefore(writer);
		}
	}

	@Test
	void nothingReadsAnyOutputWhileAFastHandlerLogs() throws Exception {
		List<PipedOutput> outputs = new ArrayList<>();
		for (int id : ALL) {
			outputs.add(new PipedOutput(this.folder.resolve("process-" + id + ".log"), this.threads));
		}
		startSupervised();
		int primary = makeHandlerFastEverywhere("/work?logs=true");
		try (CheckedWriter writer = new CheckedWriter(3)) {
			for (PipedOutput output : outputs) {
				output.block();
			}
			assertOthersSucceedBeside("/work?logs=true", (primary + 1) % 3);
			assertOnlyStuck(primary);
			outputs.forEach(PipedOutput::unblock);
			assertAsBefore(writer);
		}
	}

	@Test
	void loopThatIsStuckForGoodIsRestartedAndAbortedRunsCauseOneHandover() throws Exception {
		startSupervised();
		int stuck = makeHandlerFastEverywhere("/work");
		try (CheckedWriter writer = new CheckedWriter(3); ServerSocket silent = new ServerSocket(0)) {
			long start = System.nanoTime();
			assertOthersSucceedBeside("/work?port=" + silent.getLocalPort(), (stuck + 1) % 3);
			assertOnlyStuck(stuck);
			int refusing = primary();
			Awaitility.await("a probe fails").atMost(Duration.ofMinutes(6)).until(() -> !this.failedProbes.isEmpty());
			assertThat(since(start)).isGreaterThan(Duration.ofMinutes(5));
			Awaitility.await("a restart").atMost(GroupDriver.TIMEOUT).until(() -> !this.restarted.isEmpty());
			awaitReady();
			assertThat(this.restarted).containsExactly(stuck);
			assertThat(this.failedProbes).containsOnly(stuck);
			assertThat(primary()).isNotEqualTo(refusing);
			assertThat(health(refusing, "").body()).contains("Restart this instance");
			assertThat(send(refusing, "/work").status()).isEqualTo(200);
			writer.checkAt(0, 1, 2);
		}
	}

	private void startSupervised() throws IOException {
		for (int id : ALL) {
			start(id);
		}
		awaitReady();
		ALL.forEach((id) -> this.threads.submit(() -> supervise(id)));
	}

	private void start(int id) throws IOException {
		start(StarterPrograms.of(ProbeApplication.class, "256m"), id,
				List.of("--vr.members=" + String.join(",", addresses(IntStream.range(0, 3))),
						"--management.endpoint.health.show-details=always"));
	}

	private Void supervise(int id) throws IOException, InterruptedException {
		while (true) {
			Awaitility.await("the startup probe").atMost(GroupDriver.TIMEOUT).until(() -> isLive(id));
			int failures = 0;
			while (failures < FAILURE_THRESHOLD) {
				Thread.sleep(PROBE_PERIOD.toMillis());
				failures = isLive(id) ? 0 : failures + 1;
				if (failures > 0) {
					this.failedProbes.add(id);
				}
			}
			kill(id);
			start(id);
			this.restarted.add(id);
		}
	}

	/**
	 * Pass the leadership on until each member has run the handler on its loop.
	 * @return the last primary
	 */
	private int makeHandlerFastEverywhere(String path) throws IOException, InterruptedException {
		Set<Integer> fast = new HashSet<>();
		while (true) {
			int primary = primary();
			await("the handler runs on the loop",
					() -> IntStream.range(0, 200)
						.mapToObj((i) -> send(primary, path).body())
						.toList()
						.get(199)
						.equals("vr-loop"));
			fast.add(primary);
			if (fast.containsAll(ALL)) {
				return primary;
			}
			process(primary).signal("STOP");
			await("the next member takes over",
					() -> ALL.stream().anyMatch((id) -> id != primary && GroupDriver.isPrimary(id)));
			process(primary).signal("CONT");
			await("the old primary follows",
					() -> !GroupDriver.isPrimary(primary) && GroupDriver.conditionCode(primary).isEmpty());
		}
	}

	/**
	 * Keep calling the stalled handler at all members, and another handler at one.
	 */
	private void assertOthersSucceedBeside(String stalledPath, int via) throws InterruptedException {
		long view = GroupDriver.describe(via, "").path("view").asLong();
		long start = System.nanoTime();
		ALL.forEach((id) -> this.threads.submit(() -> {
			while (since(start).compareTo(STALL) < 0) {
				send(id, stalledPath);
				Thread.sleep(200);
			}
			return null;
		}));
		List<Duration> failures = new ArrayList<>();
		int calls = 0;
		for (; since(start).compareTo(STALL) < 0; calls++) {
			Duration sent = since(start);
			if (send(via, "/time").status() != 200) {
				failures.add(sent);
			}
			Thread.sleep(100);
		}
		long views = GroupDriver.describe(via, "").path("view").asLong() - view;
		System.out.printf("%d other commands, %d view changes, failures at %s%n", calls, views, failures);
		assertThat(views).as("view changes").isBetween(0L, 1L);
		assertThat(failures).as("failures outside a failover")
			.allMatch((sent) -> views == 1 && sent.compareTo(FAILOVER) < 0);
	}

	private void assertOnlyStuck(int stuck) {
		assertThat(ALL).filteredOn((id) -> health(id, "/readiness").status() != 200).containsExactly(stuck);
		assertThat(GroupDriver.describe(stuck, "").path("role").asString()).isEqualTo("none");
		assertThat(health(stuck, "").body()).contains("stuck-loop", "Probes.work(");
		assertThat(health(stuck, "/readinessState").status()).isEqualTo(503);
	}

	private void assertAsBefore(CheckedWriter writer) {
		awaitReady();
		await("the handler runs again",
				() -> ALL.stream().allMatch((id) -> send(id, "/work?logs=true").status() == 200));
		assertThat(ALL).allMatch(StalledHandlerVerification::isLive);
		assertThat(this.failedProbes).isEmpty();
		writer.checkAt(0, 1, 2);
	}

	private void awaitReady() {
		await("all are ready", () -> ALL.stream().allMatch((id) -> health(id, "/readiness").status() == 200));
	}

	private static boolean isLive(int id) {
		long start = System.nanoTime();
		return health(id, "/liveness").status() == 200 && since(start).compareTo(PROBE_TIMEOUT) < 0;
	}

	private static Browser.Response health(int id, String path) {
		return new Browser().get(id, "/actuator/health" + path);
	}

	private static Duration since(long startNanos) {
		return Duration.ofNanos(System.nanoTime() - startNanos);
	}

	@Override
	String logDirectory() {
		return "stalled-handler";
	}

}
