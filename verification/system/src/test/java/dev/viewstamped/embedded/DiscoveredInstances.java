package dev.viewstamped.embedded;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.FreePorts;
import dev.viewstamped.HeldLock;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrDiscovery;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import jakarta.servlet.http.HttpSession;
import org.awaitility.Awaitility;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances of a small application in this JVM, with real web servers, that find each
 * other by discovery.
 */
final class DiscoveredInstances implements AutoCloseable {

	private static final int MAX_INSTANCES = 20;

	private final int firstPort;

	private final String[] properties;

	private final Map<Integer, ConfigurableApplicationContext> running = new ConcurrentSkipListMap<>();

	private final HttpClient http = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.cookieHandler(new CookieManager())
		.build();

	/**
	 * Start the instances 0 to 2, and wait for their group.
	 */
	DiscoveredInstances(String... properties) throws IOException {
		this.firstPort = FreePorts.find(30_000, MAX_INSTANCES);
		this.properties = properties;
		start(0, 1, 2);
	}

	/**
	 * Start instances, and wait until they are ready.
	 */
	void start(int... indexes) {
		IntStream.of(indexes).forEach(this::launch);
		await(() -> IntStream.of(indexes).allMatch((index) -> group(index).node().report().isAvailable()));
	}

	void launch(int index) {
		launch(index, (builder) -> {
		});
	}

	void launch(int index, Consumer<SpringApplicationBuilder> release) {
		VrDiscovery discovery = () -> this.running.keySet().stream().map(this::address).toList();
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class)
			.properties("spring.main.banner-mode=off", "server.port=" + (this.firstPort + index),
					"server.servlet.context-path=/shop", "vr.transport.secret=hush-hush-hush-hush",
					"vr.timing.request-timeout=30s", "management.endpoints.web.exposure.include=health,vr",
					"management.endpoint.health.show-details=always")
			.properties(this.properties)
			.initializers((context) -> context.getBeanFactory().registerSingleton("discovery", discovery));
		release.accept(application);
		this.running.put(index, application.run());
	}

	CompletableFuture<Void> stop(int index) {
		ConfigurableApplicationContext context = Objects.requireNonNull(this.running.remove(index));
		return CompletableFuture.runAsync(context::close, (task) -> new Thread(task).start());
	}

	void kill(int index) {
		group(index).kill();
		stop(index).join();
	}

	long increment(int index) {
		return group(index).operations().execute(new Increment());
	}

	CompletableFuture<String> get(int index, String path) {
		return this.http
			.sendAsync(HttpRequest.newBuilder(URI.create("http://" + address(index) + "/shop" + path)).build(),
					HttpResponse.BodyHandlers.ofString())
			.thenApply(HttpResponse::body);
	}

	boolean votes(int index) {
		ReplicaReport report = report(index);
		return report.available() && report.configuration().contains(report.memberId());
	}

	ReplicaReport report(int index) {
		return Objects.requireNonNull(group(index).node().report().replica());
	}

	ReplicaGroup group(int index) {
		return bean(index, ReplicaGroup.class);
	}

	<T> T bean(int index, Class<T> type) {
		return Objects.requireNonNull(this.running.get(index)).getBean(type);
	}

	String address(int index) {
		return "127.0.0.1:" + (this.firstPort + index);
	}

	static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(Duration.ofSeconds(60)).until(condition);
	}

	@Override
	public void close() {
		this.running.keySet().forEach((index) -> group(index).kill());
		this.running.keySet().stream().map(this::stop).toList().forEach(CompletableFuture::join);
	}

	record Increment() implements Command<Long> {
	}

	@EnableAutoConfiguration
	@Import({ Counter.class, Pages.class })
	static class Application {

	}

	static class Counter {

		private final ReplicatedMap<String, Long> counts;

		Counter(ReplicatedState state) {
			this.counts = state.map("counts", String.class, Long.class);
		}

		@ReplicatedCommand("increment")
		Long increment(Increment command) {
			this.counts.put("all", value() + 1);
			return value();
		}

		long value() {
			return Objects.requireNonNullElse(this.counts.get("all"), 0L);
		}

	}

	@RestController
	static class Pages implements LeaderLifecycle {

		final CompletableFuture<Boolean> entered = new CompletableFuture<>();

		final CompletableFuture<Boolean> released = new CompletableFuture<>();

		volatile boolean notified;

		volatile boolean leads;

		private final VrOperations vr;

		private final ReplicatedLocks locks;

		private final Counter counter;

		private final String role = UUID.randomUUID().toString();

		Pages(VrOperations vr, ReplicatedLocks locks, Counter counter) {
			this.vr = vr;
			this.locks = locks;
			this.counter = counter;
		}

		@GetMapping("/visit")
		String visit(HttpSession session) throws InterruptedException {
			try (HeldLock lock = this.locks.lock("visits")) {
				assertThat(lock.fencingToken()).isPositive();
				Object before = session.getAttribute("count");
				session.setAttribute("count", this.vr.execute(new Increment()));
				return before + " to " + this.vr.read(this.counter::value);
			}
		}

		@GetMapping("/slow")
		String slow(HttpSession session) throws InterruptedException {
			this.entered.complete(true);
			this.released.join();
			return visit(session);
		}

		@ReplicatedEventListener(map = "counts", delivery = Delivery.EVERY_INSTANCE)
		void on(MapChange<String, Long> change) {
			this.notified = true;
		}

		@Override
		public String role() {
			return this.role;
		}

		@Override
		public void start(long fencingToken) {
			this.leads = true;
		}

		@Override
		public void stop() {
			this.leads = false;
		}

	}

}
