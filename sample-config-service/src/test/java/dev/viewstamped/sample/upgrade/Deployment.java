package dev.viewstamped.sample.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The members of a group, each in its own process, behind a load balancer that routes
 * only to ready instances. A replacement process takes over the port and directory of its
 * predecessor.
 */
final class Deployment implements AutoCloseable {

	/** Long enough that every call receives a response even on a slow machine. */
	static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);

	private static final Duration TIMEOUT = Duration.ofMinutes(10);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

	private final Path folder;

	private final int firstPort;

	private final int size;

	private final boolean durable;

	private final List<SampleProcess> members = new CopyOnWriteArrayList<>();

	private final List<SampleProcess> clients = new CopyOnWriteArrayList<>();

	/** The processes that have joined, but to which no request is routed. */
	private final List<SampleProcess> joined = new CopyOnWriteArrayList<>();

	private final ScheduledExecutorService probes = Executors.newSingleThreadScheduledExecutor();

	private int started;

	Deployment(Path folder, int firstPort, int size, boolean durable) {
		this.folder = folder;
		this.firstPort = firstPort;
		this.size = size;
		this.durable = durable;
		this.probes.scheduleWithFixedDelay(() -> all().forEach(SampleProcess::probe), 0, POLL_INTERVAL.toMillis(),
				TimeUnit.MILLISECONDS);
	}

	/**
	 * Start all members.
	 */
	void start(SampleJar jar, String... settings) throws IOException {
		for (int id = 0; id < this.size; id++) {
			this.members.add(launch(id, jar, settings));
		}
		awaitReady();
	}

	/**
	 * Start an application that is only a client of the group but also serves requests.
	 */
	void startClient(SampleJar jar) throws IOException {
		this.clients.add(run(jar, this.firstPort + this.size, "client", List.of("--vr.mode=client", firstMembers())));
		awaitReady();
	}

	/**
	 * Start a process that replaces a terminated member.
	 */
	SampleProcess restart(int id, SampleJar jar, String... settings) throws IOException {
		SampleProcess next = launch(id, jar, settings);
		this.members.set(id, next);
		return next;
	}

	/**
	 * Start a process that joins the group, and wait until it is a standby.
	 */
	SampleProcess join(SampleJar jar, String... settings) throws IOException {
		int index = this.size + 1 + this.joined.size();
		String address = "localhost:" + (this.firstPort + index);
		SampleProcess process = launch(index, jar,
				List.of("--vr.address=" + address, "--vr.join=" + member(0).address()), settings);
		this.joined.add(process);
		await(process + " to be a standby",
				() -> member(primary()).node().path("standbys").findValuesAsString("address").contains(address));
		// It connects to the members only after its admission
		await(process + " to have caught up", () -> process.node().path("commitNumber").asLong(0) > 0);
		return process;
	}

	/**
	 * Route requests to a process that has joined and has become a member.
	 */
	void promote(SampleProcess process) {
		this.members.add(process);
		awaitReady();
	}

	private SampleProcess launch(int id, SampleJar jar, String... settings) throws IOException {
		return launch(id, jar, List.of("--vr.member-id=" + id, firstMembers()), settings);
	}

	private SampleProcess launch(int id, SampleJar jar, List<String> identity, String... settings) throws IOException {
		List<String> arguments = new ArrayList<>(identity);
		arguments.add("--vr.checkpoint.interval=1000");
		if (this.durable) {
			arguments.add("--vr.storage.mode=durable");
			arguments.add("--vr.storage.directory=" + this.folder.resolve("data-" + id));
		}
		else {
			arguments.add("--vr.storage.mode=memory");
		}
		arguments.addAll(List.of(settings));
		return run(jar, this.firstPort + id, "member-" + id, arguments);
	}

	private SampleProcess run(SampleJar jar, int port, String name, List<String> arguments) throws IOException {
		List<String> all = new ArrayList<>(arguments);
		all.add("--vr.timing.request-timeout=" + REQUEST_TIMEOUT);

		this.started++;
		Path log = Files.createDirectories(this.folder).resolve("%02d-%s.log".formatted(this.started, name));
		return new SampleProcess(jar, port, log, all);
	}

	private String firstMembers() {
		return "--vr.members=" + IntStream.range(0, this.size)
			.mapToObj((id) -> "localhost:" + (this.firstPort + id))
			.collect(Collectors.joining(","));
	}

	List<SampleProcess> members() {
		return List.copyOf(this.members);
	}

	SampleProcess member(int id) {
		return this.members.get(id);
	}

	/**
	 * Return the URLs that a load balancer would route to.
	 */
	List<String> urls() {
		return all().stream().filter(SampleProcess::isReady).map(SampleProcess::url).toList();
	}

	private List<SampleProcess> all() {
		List<SampleProcess> all = new ArrayList<>(this.members);
		all.addAll(this.clients);
		return all;
	}

	/**
	 * Wait until all instances are ready.
	 */
	void awaitReady() {
		await("all replicas to be ready", () -> {
			all().forEach((sample) -> sample.process().checkAlive());
			return all().stream().allMatch(SampleProcess::isReady);
		});
	}

	int primary() {
		await("a primary", () -> findPrimary() != null);
		return Objects.requireNonNullElseGet(findPrimary(), this::primary);
	}

	private @Nullable Integer findPrimary() {
		for (int id = 0; id < this.members.size(); id++) {
			if (member(id).node().path("role").asString("").equals("primary")) {
				return id;
			}
		}
		return null;
	}

	/**
	 * Wait until all members report the same value.
	 * @param pointer a JSON pointer to the value in {@code /actuator/vr}
	 * @return the value, or a missing node if the members do not report it
	 */
	JsonNode awaitSame(String pointer) {
		return Awaitility.await("the same " + pointer)
			.atMost(TIMEOUT)
			.pollInterval(POLL_INTERVAL)
			.until(() -> reportedValues(pointer), (shown) -> shown.size() == 1)
			.iterator()
			.next();
	}

	/**
	 * Wait until the group agrees on the given protocol version.
	 */
	void awaitAgreement(JsonNode protocol) {
		await("version " + protocol, () -> reportedValues("/versions/protocol").equals(Set.of(protocol)));
	}

	/**
	 * Return the distinct values that the members report.
	 * @return the values, or an empty set if any member does not respond
	 */
	private Set<JsonNode> reportedValues(String pointer) {
		List<JsonNode> nodes = this.members.stream().map(SampleProcess::node).toList();
		return nodes.stream().anyMatch(JsonNode::isMissingNode) ? Set.of()
				: nodes.stream().map((node) -> node.at(pointer)).collect(Collectors.toSet());
	}

	void await(String description, Callable<Boolean> condition) {
		Awaitility.await(description).atMost(TIMEOUT).pollInterval(POLL_INTERVAL).until(condition);
	}

	@Override
	public void close() {
		this.probes.shutdownNow();
		all().forEach((sample) -> sample.process().kill());
		this.joined.forEach((sample) -> sample.process().kill());
	}

}
