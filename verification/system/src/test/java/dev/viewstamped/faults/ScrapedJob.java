package dev.viewstamped.faults;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.FaultyDisk;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.Program;
import dev.viewstamped.faults.harness.Prometheus;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The instances of the {@link AlertedApplication} that a {@link Prometheus} scrapes under
 * one job. Each has a loopback address of its own, and a hosts file takes the place of
 * DNS.
 */
final class ScrapedJob implements AutoCloseable {

	static final String DISCOVERY = "--vr.discovery.dns=instances";

	private static final int PORT = 28100;

	/** What the application needs beside the starter. */
	private static final Pattern LIBRARIES = Pattern
		.compile("(vr-spring-boot-session|spring-boot-session|spring-session"
				+ "|micrometer-registry|prometheus|hibernate-validator|jakarta.validation|jboss-logging|classmate)-.*(?<!-tests\\.jar)");

	/** The alerts about a slow or full test machine. */
	private static final Set<String> IGNORED = Set.of("VrReplicaDegraded slow-process", "VrDiskAlmostFull");

	private static final AtomicInteger subnets = new AtomicInteger();

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final ScheduledExecutorService callers = Executors.newScheduledThreadPool(4);

	private final NavigableMap<Integer, ChildProcess> processes = new ConcurrentSkipListMap<>();

	/** The instances that get the repeated calls. */
	private final Set<Integer> serving = ConcurrentHashMap.newKeySet();

	private final Map<Integer, FaultyDisk> disks = new ConcurrentHashMap<>();

	private final int subnet = subnets.incrementAndGet();

	private final Prometheus prometheus;

	private final String name;

	private final Path folder;

	private final List<String> arguments;

	/**
	 * Create a job without instances.
	 * @param arguments the properties of all instances, which may use {@code ${folder}}
	 * and {@code ${number}}
	 */
	ScrapedJob(Prometheus prometheus, Path parent, String name, String... arguments) throws IOException {
		this.prometheus = prometheus;
		this.name = name;
		this.folder = Files.createDirectories(parent.resolve(name));
		this.arguments = List.of(arguments);
	}

	Path folder() {
		return this.folder;
	}

	ChildProcess process(int number) {
		return Objects.requireNonNull(this.processes.get(number));
	}

	/** Give an instance that has not started a disk that can be made to fail. */
	FaultyDisk mountFaultyDisk(int number) throws IOException, InterruptedException {
		FaultyDisk disk = new FaultyDisk(this.folder.resolve("volume-" + number));
		this.disks.put(number, disk);
		return disk;
	}

	/** Start instances together, and wait until they are ready. */
	void start(List<Integer> numbers, String... more) throws IOException {
		writeHosts(Stream.concat(this.processes.keySet().stream(), numbers.stream()));
		for (int number : numbers) {
			launch(number, more);
		}
		for (int number : numbers) {
			process(number).awaitReady(GroupDriver.TIMEOUT,
					() -> send(number, "GET", "/actuator/health/readiness").status() == 200);
			this.serving.add(number);
		}
		// A real Prometheus would have scraped them long before the next step
		String scraped = "vr_group_formed_seconds{job='%s', instance=~'%s'} > 0".formatted(this.name,
				numbers.stream().map(this::address).collect(Collectors.joining("|")));
		await("the instances are scraped").until(() -> this.prometheus.query(scraped).size() == numbers.size());
	}

	void launch(int number, String... more) throws IOException {
		Program starter = StarterPrograms.of(AlertedApplication.class, "256m");
		List<String> options = new ArrayList<>(starter.jvmOptions());
		options.addAll(List.of("-Djdk.net.hosts.file=" + this.folder.resolve("hosts"), "-Dsun.net.inetaddr.ttl=1"));
		String classPath = Stream
			.concat(Stream.of(starter.classPath()),
					Stream.of(Program.TEST_CLASS_PATH.split(File.pathSeparator))
						.filter((entry) -> LIBRARIES.matcher(new File(entry).getName()).matches()))
			.collect(Collectors.joining(File.pathSeparator));
		List<String> all = new ArrayList<>(List.of("--folder=" + this.folder, "--number=" + number,
				"--spring.application.name=shop", "--server.address=" + host(number), "--server.port=" + PORT,
				"--vr.transport.secret=" + "0123456789abcdef".repeat(4), "--vr.limits.state-size=8MB",
				"--management.prometheus.metrics.export.enabled=true",
				"--management.endpoints.web.exposure.include=health,prometheus,vr",
				"--management.endpoint.health.show-details=always", "--management.endpoint.vr.access=unrestricted",
				"--management.metrics.distribution.slo.vr.request=1ms,10ms,100ms,1s,5s"));
		all.addAll(this.arguments);
		all.addAll(List.of(more));
		FaultyDisk disk = this.disks.get(number);
		Map<String, String> environment = (disk != null) ? disk.environment() : Map.of();
		this.processes.put(number, new Program(AlertedApplication.class, options, classPath).with(environment)
			.start(host(number), this.folder.resolve("instance-" + number + ".log"), all));
		this.prometheus.add(this.name, address(number));
	}

	/** Stop an instance gracefully, and remove it from DNS and from Prometheus. */
	void stop(int number) throws IOException {
		this.serving.remove(number);
		process(number).stop();
		remove(number);
	}

	void kill(List<Integer> numbers) throws IOException {
		this.serving.removeAll(numbers);
		ChildProcess.killTogether(numbers.stream().map(this::process).toList());
		for (int number : numbers) {
			remove(number);
		}
	}

	private void remove(int number) throws IOException {
		this.processes.remove(number);
		this.prometheus.remove(address(number));
		writeHosts(this.processes.keySet().stream());
	}

	private void writeHosts(Stream<Integer> numbers) throws IOException {
		Path draft = Files.writeString(this.folder.resolve("hosts.draft"), "127.0.0.1 localhost "
				+ InetAddress.getLocalHost().getHostName() + "\n"
				+ numbers.distinct().map((number) -> host(number) + " instances\n").collect(Collectors.joining()));
		Files.move(draft, this.folder.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
	}

	private String host(int number) {
		return "127.1.%s.%s".formatted(this.subnet, number);
	}

	String address(int number) {
		return host(number) + ":" + PORT;
	}

	List<Integer> instances() {
		return List.copyOf(this.processes.keySet());
	}

	List<Integer> withRole(String role) {
		return instances().stream()
			.filter((number) -> send(number, "GET", "/actuator/vr/status").body().contains("\"" + role + "\""))
			.toList();
	}

	int primary() {
		return await("there is a primary").until(() -> withRole("primary"), (found) -> found.size() == 1).get(0);
	}

	Response post(int number, String path) {
		return send(number, "POST", path);
	}

	int memberId(int number) {
		return JsonMapper.shared().readTree(send(number, "GET", "/actuator/vr").body()).path("memberId").asInt();
	}

	Response send(int number, String method, String path) {
		return send(number, method, path, "");
	}

	Response send(int number, String method, String path, String json) {
		try {
			HttpResponse<String> response = this.http
				.send(HttpRequest.newBuilder(URI.create("http://" + address(number) + path))
					.header("Content-Type", "application/json")
					.method(method, HttpRequest.BodyPublishers.ofString(json))
					.timeout(Duration.ofSeconds(30))
					.build(), HttpResponse.BodyHandlers.ofString());
			return new Response(response.statusCode(), response.body());
		}
		catch (IOException ex) {
			return new Response(Response.NONE, ex.toString());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return new Response(Response.NONE, ex.toString());
		}
	}

	/** Keep posting to some paths at every instance that is ready, until cancelled. */
	ScheduledFuture<?> repeat(Duration pause, String... paths) {
		return this.callers.scheduleWithFixedDelay(
				() -> this.serving.forEach((number) -> Stream.of(paths).forEach((path) -> post(number, path))), 0,
				pause.toMillis(), TimeUnit.MILLISECONDS);
	}

	/** Wait until alerts fire, each given by its name and its kind, code or command. */
	void awaitFiring(String... alerts) {
		await("alerts fire")
			.untilAsserted(() -> assertThat(alerts("ALERTS{job='%s', alertstate='firing'}")).contains(alerts));
	}

	/** Wait until at most the given alerts fire or are about to. */
	void awaitOnly(String... alerts) {
		await("alerts end").during(Duration.ofSeconds(4))
			.untilAsserted(() -> assertThat(alerts("ALERTS{job='%s'}")).isSubsetOf(List.of(alerts)));
	}

	/** Return all alerts that have ever fired. */
	Set<String> fired() throws IOException {
		return alerts("count_over_time(ALERTS{job='%s', alertstate='firing'}[1d])");
	}

	private Set<String> alerts(String query) throws IOException {
		Set<String> alerts = new TreeSet<>();
		for (JsonNode series : this.prometheus.query(query.formatted(this.name))) {
			alerts.add(Stream.of("alertname", "kind", "code", "command")
				.flatMap((label) -> series.path("metric").optional(label).stream())
				.map(JsonNode::asString)
				.collect(Collectors.joining(" ")));
		}
		alerts.removeAll(IGNORED);
		return alerts;
	}

	ConditionFactory await(String what) {
		return Awaitility.await(this.name + ": " + what)
			.pollInterval(Duration.ofMillis(500))
			.atMost(Duration.ofMinutes(Integer.getInteger("alerts.minutes", 7)));
	}

	@Override
	public void close() throws IOException {
		this.callers.shutdownNow();
		kill(instances());
	}

}
