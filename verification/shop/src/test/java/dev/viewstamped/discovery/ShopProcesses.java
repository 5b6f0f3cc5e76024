package dev.viewstamped.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import com.example.shop.ShopApplication;
import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.h2.tools.Server;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the shop as processes that know only a short DNS name and a secret, each on a host
 * of its own.
 */
abstract class ShopProcesses {

	static final String NAME = "shop-headless";

	static final String SECRET = UUID.randomUUID().toString();

	final Path directory = Path.of("target/discovery").toAbsolutePath();

	final PrivateNetwork network = new PrivateNetwork(this.directory);

	final Map<Integer, ChildProcess> processes = new TreeMap<>();

	/** The hosts to which a load balancer would send requests. */
	final List<Integer> serving = new CopyOnWriteArrayList<>();

	final Customer operator = new Customer();

	final Customer customer = new Customer();

	final CounterLoad load = new CounterLoad(this.customer, this.serving);

	/** Further arguments for each instance that starts from now on. */
	final List<String> settings = new ArrayList<>();

	private @Nullable Server database;

	@BeforeEach
	void createNetwork(TestInfo test) throws Exception {
		this.network.keepLogsIn(
				this.directory.resolveSibling("discovery-logs").resolve(test.getTestMethod().orElseThrow().getName()));
		FileSystemUtils.deleteRecursively(this.directory);
		Files.createDirectories(this.directory);
		this.network.create();
		System.setProperty("h2.bindAddress", PrivateNetwork.address(PrivateNetwork.TEST));
		this.database = Server.createTcpServer("-tcpPort", "0", "-tcpAllowOthers", "-ifNotExists").start();
	}

	@AfterEach
	void deleteNetwork() throws Exception {
		this.load.stop();
		this.processes.values().forEach(ChildProcess::kill);
		if (this.database != null) {
			this.database.stop();
		}
		this.network.delete();
	}

	void add(int host) throws Exception {
		start(host, NAME, "shop");
		publishAll();
		serve(host);
	}

	void start(int host, String dnsName, String databaseName, String... arguments) throws Exception {
		Launcher shop = Launcher.java("-Xmx256m", "-XX:+UseSerialGC")
			.mainClass(ShopApplication.class.getName())
			.arguments("--vr.discovery.dns=" + dnsName, "--vr.transport.secret=" + SECRET,
					"--management.endpoint.health.show-details=always", "--spring.application.version=1.0",
					"--spring.datasource.url=" + databaseUrl(databaseName))
			.arguments(storageOf(host))
			.arguments(this.settings)
			.arguments(arguments);
		this.processes.put(host, this.network.start(host, shop));
	}

	String storageOf(int host) {
		return "--vr.storage.mode=memory";
	}

	String databaseUrl(String name) {
		return "jdbc:h2:tcp://%s:%s/mem:%s;DB_CLOSE_DELAY=-1".formatted(PrivateNetwork.address(PrivateNetwork.TEST),
				Objects.requireNonNull(this.database).getPort(), name);
	}

	/**
	 * End a process with SIGKILL, so that its address refuses connections.
	 */
	void kill(int host) {
		this.serving.remove(Integer.valueOf(host));
		process(host).kill();
		this.processes.remove(host);
	}

	ChildProcess process(int host) {
		return Objects.requireNonNull(this.processes.get(host));
	}

	void publishAll() throws Exception {
		this.network.publish(Map.of(NAME, this.processes.keySet()));
	}

	void serve(int host) {
		awaitReady(host);
		this.serving.add(host);
	}

	void awaitReady(int host) {
		await(() -> this.operator.get(host, "/actuator/health"));
	}

	void awaitCondition(int host, String text) {
		await(() -> assertThat(status(host).path("condition").toString()).contains(text));
	}

	JsonNode status(int host) throws Exception {
		return this.operator.get(host, "/actuator/vr");
	}

	int primary() {
		return Awaitility.await()
			.ignoreExceptions()
			.until(() -> hostOf(status(this.serving.get(0)).get("primary")), this.serving::contains);
	}

	List<Integer> members(int host) throws Exception {
		return status(host).path("configuration").valueStream().map(ShopProcesses::hostOf).toList();
	}

	/**
	 * Start the given instances, wait for all to be ready, and start the load.
	 */
	void open(int... hosts) throws Exception {
		if (hosts.length == 1 || hosts.length == 2) {
			this.settings.add("--vr.discovery.min-instances=" + hosts.length);
		}
		for (int host : hosts) {
			start(host, NAME, "shop");
		}
		publishAll();
		this.processes.keySet().forEach(this::serve);
		for (int host : this.serving) {
			await(() -> this.operator.get(host, "/actuator/health/readiness"));
		}
		this.customer.logIn(this.serving.get(0));
		this.load.start();
		this.load.endPhase("First start");
	}

	void awaitNormal(int... hosts) {
		for (int host : hosts) {
			await(() -> assertThat(status(host).path("status").asString()).isEqualTo("normal"));
		}
	}

	List<Integer> backups() throws Exception {
		int primary = primary();
		return members(primary).stream().filter((host) -> host != primary).toList();
	}

	JsonNode health(int host) throws Exception {
		return this.operator.get(host, "/actuator/health").path("components").path("vr").path("details");
	}

	String log(int host) throws IOException {
		return Files.readString(this.network.log("host-" + host));
	}

	static int hostOf(JsonNode member) {
		return Integer.parseInt(member.get("address").asString().replaceAll(".*\\.|:.*", ""));
	}

	void await(ThrowingRunnable assertion) {
		Awaitility.await()
			.atMost(Duration.ofMinutes(6))
			.failFast(() -> this.processes.values().forEach(ChildProcess::checkAlive))
			.pollInterval(Duration.ofMillis(400))
			.ignoreExceptionsInstanceOf(IOException.class)
			.untilAsserted(assertion);
	}

	static void print(String event, long startNanos) {
		System.out.printf("%s: %.1f s%n", event, (System.nanoTime() - startNanos) / 1e9);
	}

	static void operate(int host, String operation) throws Exception {
		PrivateNetwork.run(host,
				"curl -fsS --noproxy '*' -o /dev/null -X POST -H VR-Secret:%s 'http://127.0.0.1:8080/vr/operator/%s'"
					.formatted(SECRET, operation));
	}

}
