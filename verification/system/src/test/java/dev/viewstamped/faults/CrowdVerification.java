package dev.viewstamped.faults;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import dev.viewstamped.manifests.JvmOptionsTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that neither a large query, nor a crowd of requests during an outage, nor an
 * oversized allocation ends a process that has the advised options and virtual threads.
 */
class CrowdVerification {

	private static final int REQUESTS = 8000;

	/** The status of each payment, as its caller has seen it. */
	private final Map<Integer, Integer> ledger = new ConcurrentHashMap<>();

	@ParameterizedTest
	@CsvSource({ "704, ZGC, 170", "256, G1GC, 62" })
	void noProcessEnds(int heapMegabytes, String collector, int stateMegabytes) throws Exception {
		Program program = StarterPrograms.deployed(CrowdedApplication.class, List
			.of(JvmOptionsTests.documentedLine(collector).replace("704", String.valueOf(heapMegabytes)).split(" ")));
		try (LocalGroup group = new LocalGroup(program, "crowd-" + heapMegabytes, LocalGroup.MEMBERS,
				"--vr.storage.mode=durable", "--vr.bootstrap-date=" + LocalDate.now(ZoneOffset.UTC),
				"--spring.threads.virtual.enabled=true", "--management.endpoints.web.exposure.include=vr");
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			int primary = driver.awaitPrimary();
			fill(primary, stateMegabytes);
			int backup = (primary + 1) % LocalGroup.MEMBERS;
			JsonNode view = GroupDriver.describe(primary, "").required("view");
			for (String query : List.of("all", "page", "read")) {
				assertThat(timed(backup, "/do/" + query).body()).contains("pages");
			}
			assertThat(timed(backup, "/do/lines").status()).as("a query that keeps derived objects").isEqualTo(503);
			assertThat(timed(backup, "/total").status()).isEqualTo(200);
			assertThat(GroupDriver.describe(primary, "").required("view")).isEqualTo(view);
			assertThat(timed(backup, "/do/allocate").body()).contains("ran out of memory");
			assertThat(get(backup, "/do/allocate-later").status()).isEqualTo(200);

			crowdWhilePaused(group, driver, "/pay/", 1);
			crowdWhilePaused(group, driver, "/pay-later/", 1);
			crowdWhilePaused(group, driver, "/pay/", 2);
			crowdWhilePaused(group, driver, "/pay-later/", 2);
			JsonNode payments = JsonMapper.shared().readTree(get(backup, "/payments").body());
			this.ledger.forEach((id, status) -> assertThat(payments.path(id.toString()).asInt(0))
				.as("payment %s with status %s", id, status)
				.isBetween((status == 200) ? 1 : 0, (status == 503) ? 0 : 1));
			group.processes().forEach(ChildProcess::checkAlive);
			assertThat(group.processes())
				.noneMatch((process) -> process.readLog().contains("The application takes about"));

			Thread.ofVirtual().start(() -> get(backup, "/do/leak"));
			assertThat(group.process(backup).awaitExit(GroupDriver.TIMEOUT)).as("exit code after a leak").isEqualTo(3);
		}
	}

	@Test
	void readsInANearlyFullHeapCauseNoFullCollection() throws Exception {
		List<String> options = new ArrayList<>(List.of(JvmOptionsTests.documentedLine("G1GC").split(" ")));
		options.add("-Xlog:gc");
		try (LocalGroup group = new LocalGroup(StarterPrograms.deployed(CrowdedApplication.class, options), "full-heap",
				LocalGroup.MEMBERS, "--vr.storage.mode=memory", "--management.endpoints.web.exposure.include=vr");
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			fill(driver.awaitPrimary(), 40);
			int primary = driver.awaitPrimary();
			get(primary, "/do/ballast");
			driver.awaitAllNormal();
			JsonNode view = GroupDriver.describe(primary, "").required("view");
			int logged = group.process(primary).readLog().length();
			assertThat(timed(primary, "/do/some").status()).isEqualTo(200);
			assertThat(timed(primary, "/do/sum").status()).isEqualTo(200);
			assertThat(timed(primary, "/do/read").body()).contains("pages");
			assertThat(timed(primary, "/do/some").status()).isEqualTo(200);
			assertThat(timed(primary, "/do/sum").status()).isEqualTo(200);
			assertThat(group.process(primary).readLog().substring(logged)).doesNotContain("System.gc()");
			assertThat(GroupDriver.describe(primary, "").required("view")).isEqualTo(view);
		}
	}

	@Test
	void optionOfABuildpackFailsTheStartUntilItIsSwitchedOff() throws Exception {
		Program program = StarterPrograms.deployed(CrowdedApplication.class, List.of("-Xmx256m"));
		String tool = "-XX:-ExitOnOutOfMemoryError -XX:+ExitOnOutOfMemoryError";
		Program remedied = program
			.with(Map.of("JAVA_TOOL_OPTIONS", tool, "_JAVA_OPTIONS", "-XX:-ExitOnOutOfMemoryError"));
		try (LocalGroup group = new LocalGroup(remedied, "buildpack", LocalGroup.MEMBERS, "--vr.storage.mode=memory",
				"--management.endpoints.web.exposure.include=vr"); GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			assertThat(group.process(0).readLog()).contains("counts as deployed").doesNotContain("oversized command");
			group.process(0).kill();
			group.restart(0, program.with(Map.of("JAVA_TOOL_OPTIONS", tool)));
			assertThat(group.process(0).awaitExit(GroupDriver.TIMEOUT)).isOne();
			assertThat(group.process(0).readLog()).contains("then loses its state");
		}
	}

	private static void fill(int replica, int megabytes) throws Exception {
		while (GroupDriver.describe(replica, "")
			.at("/state/areas/application/sizeBytes")
			.asLong() < (long) megabytes << 20) {
			IntStream.range(0, 10).forEach((_) -> get(replica, "/do/add"));
		}
	}

	/**
	 * Send the requests to a backup, while the primary and perhaps the other one pause.
	 */
	private void crowdWhilePaused(LocalGroup group, GroupDriver driver, String path, int paused) throws Exception {
		int primary = driver.awaitPrimary();
		List<ChildProcess> stopped = IntStream.range(0, paused)
			.mapToObj((offset) -> group.process((primary + offset) % LocalGroup.MEMBERS))
			.toList();
		for (ChildProcess process : stopped) {
			process.signal("STOP");
		}
		Map<Integer, Integer> statuses = new ConcurrentHashMap<>();
		try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
			int first = this.ledger.size();
			IntStream.range(first, first + REQUESTS)
				.forEach((id) -> callers
					.execute(() -> statuses.put(id, statusOf((primary + 2) % LocalGroup.MEMBERS, path + id))));
		}
		for (ChildProcess process : stopped) {
			process.signal("CONT");
		}
		this.ledger.putAll(statuses);
		System.out.printf("%s with %s paused: %s%n", path, paused,
				statuses.values().stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting())));
		group.processes().forEach(ChildProcess::checkAlive);
		driver.awaitAllNormal();
	}

	private static int statusOf(int replica, String path) {
		URI uri = LocalGroup.uri(replica, path);
		try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
			socket.setSoTimeout(60_000);
			socket.getOutputStream()
				.write(("GET " + path + " HTTP/1.0\r\nUpgrade: h2c\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
			String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
			return response.isEmpty() ? Response.NONE : Integer.parseInt(response.split(" ")[1]);
		}
		catch (IOException _) {
			return Response.NONE;
		}
	}

	private static Response timed(int replica, String path) {
		long startNanos = System.nanoTime();
		Response response = get(replica, path);
		System.out.printf("%s: %s after %s ms%n", path, response, (System.nanoTime() - startNanos) / 1_000_000);
		return response;
	}

	private static Response get(int replica, String path) {
		return new Browser().get(replica, path);
	}

}
