package com.example.witness;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.FreePorts;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupReadyEvent;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.HeldLock;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.MapChange;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests a group of two full members and the empty witness of
 * {@code docs/operations/witnesses.md}. The members' own application also runs as a
 * witness that keeps only the log, and joins the group as a standby.
 */
@Tag("slow")
@Timeout(180)
class WitnessTests {

	private static final int STATE_WITNESS = 2;

	private static final int LOG_WITNESS = 3;

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	private static int firstPort;

	@BeforeAll
	static void start() throws IOException {
		firstPort = FreePorts.find(23_480, 4);
		String members = "--vr.members=" + address(0) + "," + address(1) + "," + address(2);
		start(ShopApplication.class, members, "--vr.application.level=2");
		start(ShopApplication.class, members, "--vr.application.level=2");
		start(WitnessApplication.class, members, "--vr.mode=witness");
		start(ShopApplication.class, "--vr.join=" + address(STATE_WITNESS), "--vr.mode=witness",
				"--vr.witness.keep=log");
		await(() -> assertThat(status(STATE_WITNESS).available()).isTrue());
		await(() -> assertThat(describe(0).at("/standbys/0/witness/keep").asString("")).isEqualTo("log"));
	}

	private static void start(Class<?> application, String... arguments) {
		instances
			.add(new SpringApplicationBuilder(application).properties("server.port=" + (firstPort + instances.size()),
					"spring.main.banner-mode=off", "spring.main.lazy-initialization=true", "vr.group=shop",
					"vr.transport.secret=hush-hush-hush-hush", "vr.checkpoint.interval=1", "vr.drain.timeout=0s",
					"vr.timing.request-timeout=30s", "server.shutdown=immediate",
					"management.endpoints.web.exposure.include=health,vr", "management.endpoint.vr.access=unrestricted")
				.run(arguments));
	}

	@AfterAll
	static void stop() {
		instances.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void witnessIsReadyAndEveryMemberShowsIt() throws Exception {
		assertThat(status(STATE_WITNESS).role()).isEqualTo(GroupStatus.Role.WITNESS);
		assertThat(send(STATE_WITNESS, "GET", "health/readiness").statusCode()).isEqualTo(200);
		JsonNode witness = describe(STATE_WITNESS);
		assertThat(witness.path("role").asString()).isEqualTo("witness");
		assertThat(witness.path("witness")).hasToString("{\"keep\":\"state\"}");
		assertThat(witness.path("build").propertyNames()).containsExactly("protocol");
		await(() -> {
			JsonNode member = describe(1);
			assertThat(member.path("configuration").valueStream().map((each) -> each.at("/witness/keep").asString("")))
				.containsExactly("", "", "state");
			assertThat(member.at("/versions/level").asInt(0)).isEqualTo(2);
			assertThat(List.of(gauge(1, "vr.witness"), gauge(1, "vr.witnesses"), gauge(1, "vr.under.replicated")))
				.containsExactly(0.0, 1.0, 0.0);
		});
		assertThat(gauge(STATE_WITNESS, "vr.witness")).isEqualTo(1);
	}

	@Test
	void witnessWithoutDeclarationsHasTheSameStateAsTheMembers() throws Exception {
		Shop shop = instances.get(0).getBean(Shop.class);
		shop.describe("first", "lamp", "x".repeat(20_000) + "a");
		shop.describe("second", "lamp", "x".repeat(20_000) + "b");
		HeldLock lock = instances.get(1).getBean(ReplicatedLocks.class).lock("stock");
		long opNumber = instances.get(1)
			.getBean(VrOperations.class)
			.queryForResult(new Count(), ReadOptions.linearizable())
			.opNumber();
		await(() -> {
			// A checkpoint needs a command that follows the previous one at some distance
			shop.describe(null, "desk", "text");
			JsonNode own = describe(STATE_WITNESS).path("checkpoint");
			assertThat(own.path("opNumber").asLong()).isGreaterThan(opNumber);
			assertThat(own.path("digest")).isEqualTo(describe(0).at("/checkpoint/digest"));
			assertThat(instances.get(0).getBean(Callbacks.class).calls).contains("change", "ready");
		});
		assertThat(instances.get(LOG_WITNESS).getBean(Callbacks.class).calls).isEmpty();
		// Otherwise, the shutdown waits for the lock's user
		lock.close();
	}

	@Test
	void onlyTheWitnessWithTheStateGivesBackups() throws Exception {
		instances.get(0).getBean(Shop.class).describe(null, "chair", "just acknowledged");
		HttpResponse<String> backup = send(STATE_WITNESS, "POST", "vr/backup");
		assertThat(backup.statusCode()).as(backup.body()).isEqualTo(200);
		assertThat(backup.body()).contains("just acknowledged");
		HttpResponse<String> refusal = send(LOG_WITNESS, "POST", "vr/backup");
		assertThat(refusal.statusCode()).isEqualTo(409);
		assertThat(refusal.body()).contains("Ask a full member", "vr.witness.keep=state");
	}

	@Test
	void witnessWithoutStateShowsHowFullItsLogIs() throws Exception {
		JsonNode witness = describe(LOG_WITNESS);
		assertThat(witness.at("/witness/maxLogBytes").asLong()).isEqualTo(Runtime.getRuntime().maxMemory() / 8 * 3);
		assertThat(witness.at("/witness/logUsage").asDouble()).isBetween(0.0, 0.1);
		assertThat(witness.propertyNames()).doesNotContain("state", "checkpoint");
		assertThat(gauge(LOG_WITNESS, "vr.witness.log.usage")).isBetween(0.0, 0.1);
	}

	@Test
	void callsOnAWitnessAreRejectedAtOnce() {
		ConfigurableApplicationContext witness = instances.get(LOG_WITNESS);
		VrOperations vr = witness.getBean(VrOperations.class);
		for (ThrowingCallable call : List.<ThrowingCallable>of(
				() -> witness.getBean(Shop.class).describe("key", "lamp", "text"),
				() -> vr.query(new Count(), ReadOptions.stale()), () -> vr.read(ReadOptions.stale(), () -> 1),
				() -> witness.getBean(ReplicatedLocks.class).lock("stock"))) {
			assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(call)
				.withMessageContaining("This instance is a witness")
				.matches((ex) -> !ex.isRetryable());
		}
	}

	@Test
	void endpointRefersToAFullMemberForWhatNeedsTheApplication() throws Exception {
		for (String part : List.of("maps", "maps/texts", "indexes", "migrations", "timers", "events", "locks")) {
			HttpResponse<String> response = send(STATE_WITNESS, "GET", "vr/" + part);
			assertThat(response.statusCode()).as(part).isEqualTo(409);
			assertThat(response.body()).contains("is a witness", "Ask a full member");
		}
		assertThat(send(STATE_WITNESS, "GET", "vr/reconfiguration").statusCode()).isEqualTo(200);
		assertThat(send(STATE_WITNESS, "GET", "vr/timeline").body()).contains("Member 2 started as a witness");
	}

	@Test
	void clientThatKnowsOnlyTheWitnessFindsTheGroup() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withPropertyValues("vr.mode=client", "vr.members=" + address(STATE_WITNESS), "vr.group=shop",
					"vr.transport.secret=hush-hush-hush-hush", "vr.timing.request-timeout=30s")
			.run((client) -> assertThat(client.getBean(VrOperations.class).query(new Count(), ReadOptions.stale()))
				.isNotNegative());
	}

	private static String address(int instance) {
		return "localhost:" + (firstPort + instance);
	}

	private static GroupStatus status(int instance) {
		return instances.get(instance).getBean(GroupMonitor.class).status();
	}

	private static double gauge(int instance, String name) {
		return instances.get(instance).getBean(MeterRegistry.class).get(name).gauge().value();
	}

	private static JsonNode describe(int instance) throws Exception {
		return JsonMapper.shared().readTree(send(instance, "GET", "vr").body());
	}

	private static HttpResponse<String> send(int instance, String method, String path) throws Exception {
		return http.send(HttpRequest.newBuilder(URI.create("http://" + address(instance) + "/actuator/" + path))
			.method(method, HttpRequest.BodyPublishers.noBody())
			.build(), HttpResponse.BodyHandlers.ofString());
	}

	private static void await(ThrowingRunnable assertion) {
		Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20)).untilAsserted(assertion);
	}

	@EnableAutoConfiguration
	@Import({ Shop.class, Callbacks.class })
	static class ShopApplication {

	}

	record Count() implements Query<Integer> {
	}

	record Remind() implements Command<Void> {
	}

	static class Shop {

		private final ReplicatedMap<String, String> texts;

		private final CommandContext context;

		Shop(ReplicatedState state, CommandContext context) {
			this.context = context;
			this.texts = state.map("texts", String.class, String.class);
			this.texts.index("length", Integer.class, String::length);
		}

		@ReplicatedCommand("shop.describe")
		public void describe(@IdempotencyKey @Nullable String key, String article, String text) {
			this.texts.put(article, text, Duration.ofHours(1));
			this.context.schedule(this.context.time().plus(Duration.ofHours(1)), new Remind());
		}

		@ReplicatedCommand("shop.remind")
		void remind(Remind command) {
			this.texts.clear();
		}

		@ReplicatedQuery("shop.count")
		int count(Count query) {
			return (int) this.texts.size();
		}

	}

	static class Callbacks implements LeaderLifecycle {

		private final Set<String> calls = ConcurrentHashMap.newKeySet();

		@ReplicatedEventListener(map = "texts", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, String> change) {
			this.calls.add("change");
		}

		@EventListener(GroupReadyEvent.class)
		void ready() {
			this.calls.add("ready");
		}

		@Override
		public void start(long fencingToken) {
			this.calls.add("leader");
		}

		@Override
		public void stop() {
			this.calls.add("resigned");
		}

	}

}
