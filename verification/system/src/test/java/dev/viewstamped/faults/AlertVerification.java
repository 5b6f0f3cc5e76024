package dev.viewstamped.faults;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.harness.FaultyDisk;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.Prometheus;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the shipped alerts and panels with a real Prometheus that scrapes real
 * processes.
 * <p>
 * The rules run at a tenth of their durations. An ordinary day must raise no alert, each
 * fault must raise its alert until the remedy, and the panels must return data. The logs
 * are in {@code target/alerts}.
 */
@Timeout(900)
class AlertVerification {

	private static final Path FOLDER = Path.of("target", "alerts").toAbsolutePath();

	private static final String MEMORY = "--vr.storage.mode=memory";

	private static final String VOLUME = "--vr.storage.directory=${folder}/volume-${number}";

	private static final List<Integer> FIRST = List.of(1, 2, 3);

	private static final List<Integer> ONE = List.of(1);

	private static final Set<String> EXPERIMENTAL_PANELS = Set.of("Witness", "Log of the witness", "Transactions",
			"Oldest partition lock", "Slots");

	private static Prometheus prometheus;

	@BeforeAll
	static void startPrometheus() throws IOException {
		FileSystemUtils.deleteRecursively(FOLDER);
		prometheus = new Prometheus(Files.createDirectories(FOLDER));
	}

	@AfterAll
	static void stopPrometheus() {
		prometheus.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void ordinaryDayRaisesNoAlert(boolean durable) throws Exception {
		String name = durable ? "durable-day" : "memory-day";
		try (ScrapedJob job = job(name, ScrapedJob.DISCOVERY, durable ? VOLUME : MEMORY,
				"--vr.backup.directory=${folder}/backups", "--vr.backup.interval=1m")) {
			job.start(FIRST);
			job.repeat(Duration.ofMillis(300), "/book?seats=1", "/book?seats=0", "/book?seats=500", "/plan?delay=PT1S",
					"/login?user=ada&bytes=10", "/logout?user=ada", "/lock");
			job.repeat(Duration.ofMillis(300), "/lock");
			for (int old : FIRST) {
				job.start(List.of(old + 3));
				job.stop(old);
			}
			job.start(List.of(7, 8));
			awaitPeers(name, 5);
			job.stop(4);
			job.stop(8);
			awaitPeers(name, 3);
			int crashed = job.primary();
			job.kill(List.of(crashed));
			job.start(List.of(crashed));
			assertThat(job.send(crashed, "POST", "/actuator/vr/backup").status()).isEqualTo(200);
			job.awaitOnly();
			assertThat(job.fired()).isEmpty();
			assertThat(prometheus.query("vr_request_seconds_count{job='%s', outcome='declined'} > 10".formatted(name)))
				.isNotEmpty();
			assertThat(prometheus.query("max_over_time((%s)[1h:1s]) < 200".formatted(panel("Commits", name))))
				.as("the commits in a rollout")
				.isNotEmpty();
			if (durable) {
				assertPanelsHaveData(job, name);
				assertMetersAndLabelsExist();
				assertRestartFromVolumesLosesNothing(job);
			}
			else {
				assertLostQuorumAlertsUntilTheRecovery(job, name);
			}
		}
	}

	private static void awaitPeers(String job, int instances) {
		String peers = "vr_peer_connected{job='%s'}".formatted(job);
		Awaitility.await().atMost(GroupDriver.TIMEOUT).untilAsserted(() -> {
			assertThat(prometheus.query(peers)).hasSize(instances * (instances - 1));
			assertThat(prometheus.query(peers + " == 0")).isEmpty();
		});
	}

	private static void assertRestartFromVolumesLosesNothing(ScrapedJob job) throws IOException {
		List<Integer> all = job.instances();
		job.kill(all);
		job.start(all);
		job.awaitOnly();
		assertThat(job.fired()).doesNotContain("VrStateLost", "VrSeveralGroups");
	}

	private static void assertLostQuorumAlertsUntilTheRecovery(ScrapedJob job, String name) throws Exception {
		int survivor = job.primary();
		List<Integer> lost = job.instances().stream().filter((number) -> number != survivor).toList();
		List<Integer> gone = lost.stream().map(job::memberId).toList();
		job.kill(lost);
		job.awaitFiring("VrNoPrimary");
		assertThat(prometheus.query("vr_warning{job='%s', kind='timer'} >= 0".formatted(name))).as("unknown").isEmpty();
		ExecutorService threads = Executors.newFixedThreadPool(100);
		List<CompletableFuture<Integer>> statuses = IntStream.range(0, 1000)
			.mapToObj((call) -> CompletableFuture.supplyAsync(() -> job.post(survivor, "/book?seats=1").status(),
					threads))
			.toList();
		assertThat(statuses).map(CompletableFuture::join).doesNotContain(200).contains(503);
		threads.shutdown();
		assertThat(job.process(survivor).readLog().lines().filter((line) -> line.contains("Responding with")))
			.hasSizeBetween(1, 100);
		job.awaitFiring("VrRequestsFail book");
		assertThat(prometheus.query(panel("Calls by outcome", name) + " > 0"))
			.extracting((series) -> series.at("/metric/outcome").asString())
			.contains("unavailable")
			.doesNotContain("success");

		assertThat(job.send(survivor, "POST", "/actuator/vr/recovery", "{\"gone\":%s}".formatted(gone)).status())
			.isEqualTo(200);
		job.start(List.of(9, 10));
		job.awaitFiring("VrGroupRecovered");
		job.awaitOnly("VrGroupRecovered");
		assertThat(job.fired()).doesNotContain("VrStateLost", "VrSeveralGroups");
	}

	/** The other faults fill the time for which the alert about the loss fires. */
	@Test
	void faultsRaiseTheirAlertsUntilTheRemedy() throws Exception {
		try (ScrapedJob job = job("faults", ScrapedJob.DISCOVERY, MEMORY)) {
			job.start(FIRST);
			job.kill(FIRST);
			job.start(List.of(4, 5, 6));
			job.awaitFiring("VrStateLost");

			int frozen = job.withRole("backup").get(0);
			job.process(frozen).signal("STOP");
			job.awaitFiring("VrMemberMissing");
			job.process(frozen).signal("CONT");
			job.awaitOnly("VrStateLost");

			stickTheEventLoop(job);

			Future<?> bugs = job.repeat(Duration.ofMillis(300), "/book?seats=1", "/crash");
			Future<?> timeouts = job.repeat(Duration.ofSeconds(10), "/dawdle");
			job.await("a login is refused")
				.pollInterval(Duration.ofMillis(10))
				.until(() -> job.post(4, "/login?user=ada&bytes=100000").status() == 507);
			job.awaitFiring("VrWarning quota", "VrCommandsRefusedByQuota");
			assertThat(job.post(4, "/logout?user=ada").status()).isEqualTo(200);
			job.awaitFiring("VrRequestsFail crash", "VrRequestsFail dawdle");
			assertThat(job.process(job.primary()).readLog().lines().filter((line) -> line.contains("'crash' failed")))
				.hasSizeBetween(1, 100);
			bugs.cancel(false);
			timeouts.cancel(false);
			job.awaitOnly("VrStateLost");

			assertWaitingWorkAlertsUntilTheRollback();
			job.awaitOnly();
		}
	}

	private static void stickTheEventLoop(ScrapedJob job) throws IOException {
		int primary = job.primary();
		job.await("the handler runs on the loop")
			.until(() -> IntStream.range(0, 200)
				.mapToObj((call) -> job.post(primary, "/work?port=0").body())
				.toList()
				.get(199)
				.equals("vr-loop"));
		try (ServerSocket silent = new ServerSocket(0)) {
			job.post(primary, "/work?port=" + silent.getLocalPort());
			job.awaitFiring("VrReplicaFault stuck-loop");
		}
		job.awaitOnly("VrStateLost");
	}

	private static void assertWaitingWorkAlertsUntilTheRollback() throws IOException {
		try (ScrapedJob job = job("renamed", VOLUME)) {
			job.start(ONE, "--mail-is-down=true");
			assertThat(job.post(1, "/plan?delay=PT5S").status()).isEqualTo(200);
			job.kill(ONE);
			job.start(ONE, "--renamed=true");
			job.awaitFiring("VrWarning timer", "VrWarning outbox");
			assertThat(job.send(1, "GET", "/actuator/health").body()).contains("timerWarning", "outboxWarning");
			job.stop(1);
			job.start(ONE);
			job.awaitOnly();
		}
	}

	@Test
	void hangingDisksRaiseACriticalAlert() throws Exception {
		String name = "disks";
		try (ScrapedJob job = job(name, ScrapedJob.DISCOVERY, VOLUME)) {
			List<FaultyDisk> disks = new ArrayList<>();
			for (int number : FIRST) {
				disks.add(job.mountFaultyDisk(number));
			}
			job.start(FIRST);
			job.repeat(Duration.ofMillis(300), "/book?seats=1");
			awaitWritesAndCanLose(job, name, 1, 1);

			FaultyDisk first = disks.get(FIRST.indexOf(job.withRole("backup").get(0)));
			first.hang();
			awaitWritesAndCanLose(job, name, 1, 0);
			assertThat(job.fired()).doesNotContain("VrNoPrimary");

			for (FaultyDisk disk : disks) {
				if (!disk.equals(first)) {
					disk.hang();
				}
			}
			job.awaitFiring("VrNoPrimary");
			awaitWritesAndCanLose(job, name, 0, 0);
			assertThat(prometheus.query("vr_primary{job='%s'} == 1".formatted(name))).hasSize(1);

			for (FaultyDisk disk : disks) {
				disk.heal();
			}
			awaitWritesAndCanLose(job, name, 1, 1);
			job.await("the alert ends")
				.until(() -> prometheus.query("ALERTS{job='%s', alertname='VrNoPrimary'}".formatted(name)).isEmpty());
		}
	}

	private static void awaitWritesAndCanLose(ScrapedJob job, String name, int writes, int canLose) {
		job.await("the panels show the state").untilAsserted(() -> {
			assertThat(prometheus.query("(%s) == %s".formatted(panel("Writes", name), writes))).hasSize(1);
			assertThat(prometheus.query("(%s) == %s".formatted(panel("Can lose", name), canLose))).hasSize(1);
		});
	}

	@Test
	void loginsAndLocksLeaveThreadsForTheProbeWhileDisksHang() throws Exception {
		ExecutorService users = Executors.newCachedThreadPool();
		try (ScrapedJob job = job("threads", ScrapedJob.DISCOVERY, VOLUME, "--server.tomcat.threads.max=40")) {
			List<FaultyDisk> disks = new ArrayList<>();
			for (int number : FIRST) {
				disks.add(job.mountFaultyDisk(number));
			}
			job.start(FIRST);
			for (FaultyDisk disk : disks) {
				disk.hang();
			}
			List<Future<Long>> probeMillis = new ArrayList<>();
			for (int call = 0; call < 14 * 40; call++) {
				users.submit(() -> job.post(1, "/login?user=ada&bytes=10"));
				users.submit(() -> job.post(1, "/lock"));
				if (call % 14 == 0) {
					probeMillis.add(users.submit(() -> {
						long startNanos = System.nanoTime();
						assertThat(job.send(1, "GET", "/actuator/health/liveness").status()).isEqualTo(200);
						return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
					}));
				}
				Thread.sleep(1000 / 14);
			}
			List<Long> millis = new ArrayList<>();
			for (Future<Long> probe : probeMillis) {
				millis.add(probe.get());
			}
			System.out.println("The probes took these milliseconds: " + millis);
			// The bound applies once calls have proved slow, which takes a request
			// timeout
			assertThat(millis.subList(15, millis.size())).allMatch((each) -> each < 5000);
		}
		finally {
			users.shutdownNow();
		}
	}

	@Test
	void secondGroupAndLostVolumeAlertUntilTheRestore() throws Exception {
		try (ScrapedJob job = job("volumes", VOLUME, "--vr.backup.directory=${folder}/backups-${number}")) {
			job.start(ONE);
			Path backups = job.folder().resolve("backups-1");
			Path backup = job.await("there is a backup").until(() -> {
				try (Stream<Path> files = Files.list(backups)) {
					return files.filter((file) -> file.toString().endsWith(".vrbackup")).findFirst();
				}
			}, (file) -> file.isPresent()).orElseThrow();
			job.start(List.of(2));
			job.awaitFiring("VrSeveralGroups");
			job.stop(1);
			job.awaitOnly("VrStateLost");
			job.awaitFiring("VrStateLost");
			job.stop(2);
			job.start(List.of(3), "--vr.restore.from=" + backup);
			job.awaitOnly();
		}
	}

	private static void assertPanelsHaveData(ScrapedJob job, String name) {
		job.await("the panels have data").atMost(GroupDriver.TIMEOUT).untilAsserted(() -> {
			List<String> empty = new ArrayList<>();
			for (JsonNode panel : panels()) {
				List<JsonNode> series = new ArrayList<>();
				for (String query : panel.findValuesAsString("expr")) {
					series.addAll(prometheus.query(resolve(query, name)));
				}
				if (panel.has("targets")
						&& series.stream().allMatch((it) -> it.at("/value/1").asString().equals("NaN"))) {
					empty.add(panel.path("title").asString());
				}
			}
			assertThat(empty).isSubsetOf(EXPERIMENTAL_PANELS);
		});
	}

	/** Two more instances have the meters of the experimental features. */
	private static void assertMetersAndLabelsExist() throws IOException {
		String queries = String.join(" ",
				Stream
					.concat(panels().findValuesAsString("expr").stream(),
							prometheus.read("rules").findValuesAsString("query").stream())
					.toList());
		try (ScrapedJob job = job("experimental", VOLUME)) {
			job.start(ONE, "--partitioned=true", "--controlled=true");
			job.launch(2, "--vr.mode=witness", "--vr.witness.keep=log", "--vr.member-id=2",
					"--vr.members=" + String.join(",", job.address(3), job.address(4), job.address(2)));
			job.await("all meters are scraped")
				.atMost(GroupDriver.TIMEOUT)
				.untilAsserted(() -> assertThat(values("label/__name__/values"))
					.containsAll(find("\\b((?:vr|disk)_\\w+)", queries)));
		}
		assertThat(values("labels")).containsAll(find("(?:by|on) \\(([^)]*)\\)", queries))
			.containsAll(find("(\\w+)(?:=~?|![=~])\"", queries))
			.containsAll(find("\\{\\{(\\w+)}}", panels().toString()))
			.containsAll(find("\\$labels\\.(\\w+)", prometheus.read("rules").toString()));
		assertThat(values("label/code/values")).containsAll(find("code(?:=~|!~)\"([^\"]*)", queries));
		assertThat(values("label/outcome/values")).containsAll(find("outcome!~\"([^\"]*)", queries));
		assertThat(values("label/kind/values"))
			.allSatisfy((kind) -> assertThat(Path.of("../../docs/reference/troubleshooting.md")).content()
				.containsPattern("\\| `" + kind + "` \\|.*\\]\\("));
	}

	private static List<String> values(String path) throws IOException {
		return prometheus.read(path).valueStream().map(JsonNode::asString).toList();
	}

	/** Return the items of the lists that the first group of a pattern matches. */
	private static List<String> find(String pattern, String text) {
		List<String> items = Pattern.compile(pattern)
			.matcher(text)
			.results()
			.flatMap((match) -> Stream.of(match.group(1).split(", |\\|")))
			.distinct()
			.toList();
		assertThat(items).as(pattern).isNotEmpty();
		return items;
	}

	private static JsonNode panels() {
		JsonNode dashboard = JsonMapper.shared().readTree(Prometheus.COMPONENT.resolve("dashboard.json"));
		// A collapsed row contains its panels
		return JsonMapper.shared().valueToTree(dashboard.findParents("targets"));
	}

	private static String panel(String title, String job) {
		return panels().valueStream()
			.filter((panel) -> panel.path("title").asString().equals(title))
			.map((panel) -> resolve(panel.at("/targets/0/expr").asString(), job))
			.findFirst()
			.orElseThrow();
	}

	/** Replace the variables of a panel's query, as Grafana would. */
	private static String resolve(String query, String job) {
		return Prometheus
			.shorten(query.replace("$job", job).replace("$__rate_interval", "1m").replace("$__range", "1h"));
	}

	private static ScrapedJob job(String name, String... arguments) throws IOException {
		return new ScrapedJob(prometheus, FOLDER, name, arguments);
	}

}
