package dev.viewstamped.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import com.example.shop.ShopApplication;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.h2.tools.Server;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the shop as processes that know only a short DNS name and a secret, under load.
 * See {@code CONTRIBUTING.md}.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "Network namespaces need root")
class DiscoveryVerification {

	private static final String NAME = "shop-headless";

	private static final String SECRET = UUID.randomUUID().toString();

	private final Path directory = Path.of("target/discovery").toAbsolutePath();

	private final PrivateNetwork network = new PrivateNetwork(this.directory);

	private final Map<Integer, Process> processes = new TreeMap<>();

	/** The hosts to which a load balancer would send requests. */
	private final List<Integer> serving = new CopyOnWriteArrayList<>();

	private final Customer operator = new Customer();

	private final Customer customer = new Customer();

	private final CounterLoad load = new CounterLoad(this.customer, this.serving);

	private @Nullable Server database;

	@BeforeEach
	void createNetwork() throws Exception {
		FileSystemUtils.deleteRecursively(this.directory);
		Files.createDirectories(this.directory);
		this.network.create();
		System.setProperty("h2.bindAddress", PrivateNetwork.address(PrivateNetwork.TEST));
		this.database = Server.createTcpServer("-tcpPort", "0", "-tcpAllowOthers", "-ifNotExists").start();
	}

	@AfterEach
	void deleteNetwork() throws Exception {
		this.load.stop();
		for (Process process : this.processes.values()) {
			process.destroyForcibly().waitFor();
		}
		if (this.database != null) {
			this.database.stop();
		}
		this.network.delete();
	}

	@Test
	void groupManagesItsOwnMembers() throws Exception {
		firstStart();
		rollout();
		partition();
		outageOfDns();
		twoGroups();
		this.load.verify();
		assertThat(this.customer.get(this.serving.get(0), "/ticks").values()).isNotEmpty().doesNotHaveDuplicates();
	}

	private void firstStart() throws Exception {
		for (int host = 10; host < 13; host++) {
			start(host, NAME, "shop");
		}
		for (int host : this.processes.keySet()) {
			awaitCondition(host, "'" + NAME + "' does not resolve");
		}
		this.network.publish(Map.of(NAME, List.of(10, 11, 12, 99)));
		awaitCondition(10, "Waiting for " + PrivateNetwork.address(99));
		publishAll();
		long start = System.nanoTime();
		this.processes.keySet().forEach(this::serve);
		print("The first group served after the stale record was removed", start);
		this.customer.logIn(10);
		this.load.start();
		this.load.endPhase("First start");
	}

	private void rollout() throws Exception {
		for (int old = 10; old < 13; old++) {
			add(old + 10);
			this.serving.remove(Integer.valueOf(old));
			process(old).destroy();
			assertThat(process(old).waitFor(1, TimeUnit.MINUTES)).isTrue();
			this.processes.remove(old);
			publishAll();
		}
		assertThat(members(22)).containsExactlyInAnyOrder(20, 21, 22);
		this.load.endPhase("Rollout (target: 500 ms)");
	}

	private void partition() throws Exception {
		add(23);
		int isolated = primary();
		int memberId = status(isolated).get("memberId").asInt();
		changePrice(1);
		this.network.isolate(isolated);
		await(() -> assertThat(members(23)).hasSize(3).doesNotContain(isolated));
		this.serving.remove(Integer.valueOf(isolated));
		changePrice(2);
		this.network.heal(isolated);
		long start = System.nanoTime();
		await(() -> assertThat(status(isolated).path("memberId").asInt(-1)).isGreaterThan(memberId));
		serve(isolated);
		print("The replaced member served again after the partition", start);
		assertThat(members(isolated)).hasSize(3).doesNotContain(isolated);
		assertThat(this.customer.get(isolated, "/prices/tea").asInt()).isEqualTo(2);
		this.load.endPhase("Partition of the primary, which keeps getting requests");
	}

	private void outageOfDns() throws Exception {
		JsonNode epoch = status(23).get("epoch");
		this.network.stopDns();
		start(24, NAME, "shop");
		awaitCondition(24, "no name server answers");
		// Longer than vr.discovery.replace-after
		Thread.sleep(12_000);
		assertThat(this.operator.send(24, "GET", "/actuator/health/readiness").statusCode()).isEqualTo(503);
		assertThat(status(23).get("epoch")).isEqualTo(epoch);
		this.load.endPhase("Outage of DNS");
		int crashed = primary();
		process(crashed).destroyForcibly().waitFor();
		long start = System.nanoTime();
		this.processes.remove(crashed);
		this.serving.remove(Integer.valueOf(crashed));
		await(() -> assertThat(members(this.serving.get(0))).containsExactlyInAnyOrderElementsOf(this.serving));
		print("The crashed primary's place was filled without DNS (target: 15 s)", start);
		publishAll();
		this.network.startDns();
		serve(24);
		this.load.endPhase("Crash of the primary");
	}

	/**
	 * The second group has a database of its own, because two groups both run the job.
	 */
	private void twoGroups() throws Exception {
		List<Integer> younger = List.of(30, 31, 32);
		JsonNode groupId = status(24).get("groupId");
		this.network.publish(Map.of(NAME, this.serving, "split", younger));
		for (int host : younger) {
			start(host, "split", "split");
		}
		younger.forEach(this::awaitReady);
		assertThat(status(30).get("groupId")).isNotEqualTo(groupId);
		Customer other = new Customer();
		other.logIn(30);
		assertThat(other.send(31, "POST", "/counter").body()).isEqualTo("1");
		this.network.publish(Map.of(NAME, this.processes.keySet(), "split", this.processes.keySet()));
		long start = System.nanoTime();
		younger.forEach((host) -> awaitCondition(host, "yields to group " + groupId.asString()));
		print("The younger group yielded", start);
		for (int host : List.of(primary(), 30)) {
			await(() -> assertThat(this.operator.get(host, "/actuator/vr/timeline").toString())
				.contains("other-group"));
		}
		for (int host : younger) {
			assertThat(other.send(host, "POST", "/counter").statusCode()).isEqualTo(503);
			operate(host, "backup?consistency=stale");
			operate(host, "repair");
			await(() -> assertThat(status(host).get("groupId")).isEqualTo(groupId));
			serve(host);
		}
		this.load.endPhase("Two groups");
	}

	private void operate(int host, String operation) throws Exception {
		PrivateNetwork.run(host,
				"curl -fsS --noproxy '*' -o /dev/null -X POST -H VR-Secret:%s 'http://127.0.0.1:8080/vr/operator/%s'"
					.formatted(SECRET, operation));
	}

	private void changePrice(int price) throws Exception {
		assertThat(this.customer.send(23, "PUT", "/prices/tea?price=" + price).statusCode()).isEqualTo(200);
		for (int host : this.serving) {
			await(() -> assertThat(this.customer.get(host, "/prices/tea").asInt()).isEqualTo(price));
		}
	}

	private void add(int host) throws Exception {
		start(host, NAME, "shop");
		publishAll();
		serve(host);
	}

	private void start(int host, String dnsName, String databaseName) throws Exception {
		this.processes.put(host,
				this.network.start(host,
						List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
								"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
								System.getProperty("java.class.path"), ShopApplication.class.getName(),
								"--vr.discovery.dns=" + dnsName, "--vr.transport.secret=" + SECRET,
								"--vr.storage.mode=" + System.getProperty("discovery.storage", "memory"),
								"--vr.storage.directory=data-" + host,
								"--spring.datasource.url=jdbc:h2:tcp://%s:%s/mem:%s;DB_CLOSE_DELAY=-1".formatted(
										PrivateNetwork.address(PrivateNetwork.TEST),
										Objects.requireNonNull(this.database).getPort(), databaseName))));
	}

	private Process process(int host) {
		return Objects.requireNonNull(this.processes.get(host));
	}

	private void publishAll() throws Exception {
		this.network.publish(Map.of(NAME, this.processes.keySet()));
	}

	private void serve(int host) {
		awaitReady(host);
		this.serving.add(host);
	}

	private void awaitReady(int host) {
		await(() -> this.operator.get(host, "/actuator/health"));
	}

	private void awaitCondition(int host, String text) {
		await(() -> assertThat(status(host).path("condition").toString()).contains(text));
	}

	private JsonNode status(int host) throws Exception {
		return this.operator.get(host, "/actuator/vr");
	}

	private int primary() {
		return Awaitility.await()
			.ignoreExceptions()
			.until(() -> hostOf(status(this.serving.get(0)).get("primary")), this.serving::contains);
	}

	private List<Integer> members(int host) throws Exception {
		return status(host).path("configuration").valueStream().map(DiscoveryVerification::hostOf).toList();
	}

	private static int hostOf(JsonNode member) {
		return Integer.parseInt(member.get("address").asString().replaceAll(".*\\.|:.*", ""));
	}

	private static void await(ThrowingRunnable assertion) {
		Awaitility.await()
			.atMost(Duration.ofMinutes(6))
			.pollInterval(Duration.ofMillis(400))
			.ignoreExceptionsInstanceOf(IOException.class)
			.untilAsserted(assertion);
	}

	private static void print(String event, long startNanos) {
		System.out.printf("%s: %.1f s%n", event, (System.nanoTime() - startNanos) / 1e9);
	}

}
