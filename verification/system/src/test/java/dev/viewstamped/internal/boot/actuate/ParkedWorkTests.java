package dev.viewstamped.internal.boot.actuate;

import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.EventContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.autoconfigure.VrEndpointAutoConfiguration;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.RequiredSearch;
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
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.util.Assert;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how operators see and handle timers and events that fail, at a backup of a group.
 */
@Tag("slow")
@Timeout(180)
@SuppressWarnings("NullAway")
@Tag("thorough")
class ParkedWorkTests {

	private static final String SECRET = "0123456789abcdef0123456789abcdef";

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final String MASK = "******";

	/** The texts on which listeners and timers fail. */
	private static final Set<String> failing = ConcurrentHashMap.newKeySet();

	private static final List<Attempt> attempts = new CopyOnWriteArrayList<>();

	/** Lets the test decide when each attempt of the text {@code gated} ends. */
	private static final Semaphore gate = new Semaphore(0);

	private static EmbeddedVrCluster cluster;

	@BeforeAll
	static void start() {
		cluster = EmbeddedVrCluster.of(Application.class)
			.property("vr.group", "parked-work")
			.property("vr.client.secret", SECRET)
			.property("management.endpoints.web.exposure.include", "vr")
			.property("management.endpoint.vr.access", "unrestricted")
			.property("management.endpoint.vr.show-values", "when-authorized")
			.property("management.endpoint.vr.roles", "OPERATOR")
			.timeout(TIMEOUT)
			.build();
		cluster.start();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void parkedEventLetsLaterOnesPassAndIsRetried() {
		failing.add("bad");
		vr().execute(new Publish(true, List.of("bad", "good")));
		await(() -> assertThat(attemptsOf("good")).hasSize(1));
		assertThat(attemptsOf("bad")).hasSize(3);
		JsonNode parked = get("events/parked", "OPERATOR").at("/events/0");
		assertThat(parked.at("/value/text").asString()).isEqualTo("bad");
		assertThat(parked.at("/failure/message").asString()).isEqualTo("Rejected bad");
		assertThat(parked.path("attempts").asInt()).isEqualTo(3);
		assertThat(get("events/parked", "USER").toString()).contains(MASK).doesNotContain("\"bad", "Rejected");
		await(() -> {
			assertThat(meter("vr.outbox.parked").tag("listener", "limited").gauge().value()).isOne();
			assertThat(health()).containsEntry("outboxWarning", "Parked events for 'limited': 1");
		});
		failing.remove("bad");
		String path = "/actuator/vr/events/" + parked.path("key").asString();
		assertThat(web().post().uri(path)).hasStatusOk();
		await(() -> assertThat(get("events", null).path("listeners")).isEmpty());
		assertThat(attemptsOf("bad")).hasSize(4).containsOnly(attemptsOf("bad").get(0));
		assertThat(web().post().uri(path)).hasStatus(404);
		await(() -> assertThat(health()).doesNotContainKey("outboxWarning"));
	}

	@Test
	void waitingEventsAreReportedAndDiscarded() {
		failing.add("stuck");
		vr().execute(new Publish(false, List.of("stuck", "unwanted", "wanted")));
		await(() -> {
			assertThat(health().get("outboxWarning")).asString().contains("'unlimited' is delayed (pending events: 3");
			assertThat(meter("vr.outbox.depth").tag("listener", "unlimited").gauge().value()).isEqualTo(3);
			assertThat(meter("vr.outbox.age").tag("listener", "unlimited").timeGauge().value()).isPositive();
		});
		assertThat(cluster.replica(cluster.primary())
			.getBean(MeterRegistry.class)
			.get("vr.outbox.failures")
			.tag("listener", "unlimited")
			.functionCounter()
			.count()).isPositive();
		List<String> paths = get("events/pending", null).path("events")
			.valueStream()
			.map((event) -> "/actuator/vr/events/" + event.path("key").asString())
			.toList();
		assertThat(web().post().uri(paths.get(0))).hasStatusOk();
		assertThat(web().post().uri(paths.get(1))).hasStatus(409);
		assertThat(web().delete().uri(paths.get(1))).hasStatusOk();
		assertThat(web().delete().uri(paths.get(0))).hasStatusOk();
		await(() -> assertThat(get("events", null).path("listeners")).isEmpty());
		assertThat(attemptsOf("wanted")).hasSize(1);
		assertThat(attemptsOf("unwanted")).isEmpty();
	}

	@Test
	void oneRequestDiscardsAllEventsOfAListener() {
		failing.add("surplus");
		vr().execute(new Publish(false, Collections.nCopies(2500, "surplus")));
		await(() -> assertThat(attemptsOf("surplus")).isNotEmpty());
		assertThat(web().delete().uri("/actuator/vr/events/unlimited")).hasStatusOk()
			.bodyText()
			.contains("Discarded 2500 events");
		assertThat(get("events", null).path("listeners")).isEmpty();
	}

	@Test
	void attemptsContinueAtTheNextPrimary() {
		failing.add("gated");
		gate.release();
		vr().execute(new Publish(true, List.of("gated")));
		await(() -> assertThat(attemptsOf("gated")).hasSize(2));
		int primary = cluster.primary();
		await(() -> assertThat(web().post().uri("/actuator/vr/leadership-transfer")).hasStatus(202));
		await(() -> assertThat(cluster.primary()).isNotEqualTo(primary));
		gate.release(100);
		await(() -> assertThat(get("events/parked", null).path("events")).hasSize(1));
		assertThat(attemptsOf("gated")).hasSize(3);
		String key = get("events/parked", null).at("/events/0/key").asString();
		assertThat(web().delete().uri("/actuator/vr/events/" + key)).hasStatusOk();
	}

	@Test
	void parkedTimerIsReportedAndRetried() {
		failing.add("timer");
		UUID timer = vr().execute(new Schedule("timer"));
		await(() -> {
			assertThat(meter("vr.timers.parked").gauge().value()).isOne();
			assertThat(meter("vr.timers.pending").gauge().value()).isZero();
			assertThat(meter("vr.timers.lateness").timeGauge().value()).isZero();
			assertThat(health()).containsEntry("timerWarning", "Parked timers: 1");
		});
		assertThat(attemptsOf("timer")).hasSize(2);
		assertThat(get("timers", null).path("parked").asInt()).isOne();
		assertThat(get("timers/parked", "OPERATOR").at("/timers/0/value/text").asString()).isEqualTo("timer");
		assertThat(get("timers/parked", null).at("/timers/0/value").asString()).isEqualTo(MASK);
		failing.remove("timer");
		assertThat(web().post().uri("/actuator/vr/timers/" + timer)).hasStatusOk();
		await(() -> assertThat(get("timers", null).toString()).isEqualTo("{\"pending\":0,\"parked\":0}"));
		assertThat(attemptsOf("timer")).hasSize(3).allMatch((attempt) -> attempt.id().equals(timer));
	}

	@Test
	void malformedRequestsAreRefused() {
		for (String part : List.of("/actuator/vr/timers/", "/actuator/vr/events/")) {
			assertThat(web().get().uri(part + "pending?from=x")).hasStatus(400);
			assertThat(web().delete().uri(part + "1-1-x")).hasStatus(part.contains("timers") ? 404 : 400);
			assertThat(web().get().uri(part + "other")).hasStatus(404);
		}
	}

	@Test
	void clientHasTheSameOperationsAndHidesValuesByDefault() {
		failing.add("remote");
		vr().execute(new Publish(true, List.of("remote")));
		UUID timer = vr().execute(new Schedule("remote"));
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrEndpointAutoConfiguration.class))
			.withPropertyValues("vr.mode=client", "vr.group=parked-work", "vr.client.secret=" + SECRET,
					"management.endpoints.web.exposure.include=vr",
					"vr.members=" + IntStream.range(0, 3)
						.mapToObj((member) -> URI.create(cluster.baseUrl(member)).getAuthority())
						.collect(Collectors.joining(",")))
			.run((client) -> {
				VrEndpoint endpoint = client.getBean(VrEndpoint.class);
				await(() -> {
					assertThat(endpoint.item(null, null, null, "events", "parked").getBody().toString()).contains(MASK)
						.doesNotContain("remote");
					assertThat(endpoint.item(null, null, null, "timers", "parked").getBody().toString()).contains(MASK)
						.doesNotContain("remote");
				});
				String key = get("events/parked", null).at("/events/0/key").asString();
				assertThat(endpoint.deleteItem("events", key).getStatus()).isEqualTo(200);
				assertThat(endpoint.deleteItem("timers", timer.toString()).getStatus()).isEqualTo(200);
			});
	}

	private static ConfigurableApplicationContext backup() {
		return cluster.replica((cluster.primary() + 1) % cluster.size());
	}

	private static VrOperations vr() {
		return backup().getBean(VrOperations.class);
	}

	/** The endpoint as a user with the role that write operations need. */
	private static MockMvcTester web() {
		return webAs("OPERATOR");
	}

	private static MockMvcTester webAs(@Nullable String role) {
		return MockMvcTester.from((WebApplicationContext) backup(),
				(builder) -> builder.defaultRequest(MockMvcRequestBuilders.get("/").with((request) -> {
					if (role != null) {
						request.setUserPrincipal(() -> "user");
						request.addUserRole(role);
					}
					return request;
				})).build());
	}

	private static JsonNode get(String path, @Nullable String role) {
		MvcTestResult result = webAs(role).get().uri("/actuator/vr/" + path).exchange();
		assertThat(result).hasStatusOk();
		return JsonMapper.shared().readTree(result.getResponse().getContentAsByteArray());
	}

	private static RequiredSearch meter(String name) {
		return backup().getBean(MeterRegistry.class).get(name);
	}

	private static Map<String, Object> health() {
		Health health = backup().getBean(VrHealthIndicator.class).health();
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		return health.getDetails();
	}

	private static void await(ThrowingRunnable assertion) {
		Awaitility.await().atMost(TIMEOUT).untilAsserted(assertion);
	}

	private static List<Attempt> attemptsOf(String text) {
		return attempts.stream().filter((attempt) -> attempt.text().equals(text)).toList();
	}

	private static void attempt(String text, UUID id, long opNumber) {
		attempts.add(new Attempt(text, id, opNumber));
		if (text.equals("gated")) {
			gate.acquireUninterruptibly();
		}
		Assert.state(!failing.contains(text), "Rejected " + text);
	}

	record Attempt(String text, UUID id, long opNumber) {

	}

	record Publish(boolean limited, List<String> texts) implements Command<Void> {

	}

	record Schedule(String text) implements Command<UUID> {

	}

	record Ring(String text) implements Command<Void> {

	}

	record Letter(String text) {

	}

	record Parcel(String text) {

	}

	static class Post {

		@ReplicatedCommand
		void publish(Publish command, CommandContext context) {
			command.texts().forEach((text) -> context.publish(command.limited() ? new Letter(text) : new Parcel(text)));
		}

		@ReplicatedCommand
		UUID schedule(Schedule command, CommandContext context) {
			return context.schedule(context.time(), new Ring(command.text()));
		}

		@ReplicatedCommand(timerAttempts = 2, timerBackoff = "10ms")
		void ring(Ring command, CommandContext context) {
			attempt(command.text(), context.id(), context.opNumber());
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "limited", maxAttempts = 3)
		void on(Letter letter, EventContext context) {
			attempt(letter.text(), context.id(), context.opNumber());
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "unlimited")
		void on(Parcel parcel, EventContext context) {
			attempt(parcel.text(), context.id(), context.opNumber());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Post.class)
	static class Application {

	}

}
