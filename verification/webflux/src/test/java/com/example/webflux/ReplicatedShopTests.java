package com.example.webflux;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the scenarios on three replicas, with what goes beyond Redis.
 */
class ReplicatedShopTests extends SessionScenarios {

	static final Map<String, Object> PROPERTIES = Map.of("spring.autoconfigure.exclude",
			"org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration,"
					+ "org.springframework.boot.data.redis.autoconfigure.DataRedisReactiveAutoConfiguration",
			"management.endpoints.web.exposure.include", "health,vr", "management.endpoint.vr.access", "unrestricted",
			"management.endpoint.vr.roles", "OPS", "vr.cache.enabled", true, "spring.web.error.include-message",
			"always", "spring.data.redis.repositories.enabled", false);

	private final EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Shop.class).properties(PROPERTIES).build();

	@BeforeAll
	void start() {
		this.cluster.start();
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	@Override
	Browser browser() {
		return new Browser(this.cluster.runningMembers().stream().map(this.cluster::baseUrl).toList());
	}

	@Test
	@Tag("thorough")
	void changesInPlaceAndInAStreamAreSaved() {
		Browser browser = browser();
		browser.post("/put/cart");
		browser.post("/add/cart");
		browser.get("/stream");
		assertThat(browser.get("/get/cart") + browser.get("/get/tick")).isEqualTo("[a, b]2");
	}

	@Test
	@Tag("thorough")
	void lateRequestsDoNotUndoALogin() throws Exception {
		Browser browser = browser();
		browser.post("/put/cart");
		Browser late = browser.duplicate();
		HttpResponse<String> inFlight = during(browser, "note", () -> browser.logIn("ann"));
		assertThat(inFlight.statusCode()).isEqualTo(200);
		assertThat(browser.get("/me") + browser.get("/get/note")).isEqualTo("ann[a]");
		assertThat(late.send("GET", "/get/cart").join().headers().allValues("Set-Cookie")).isEmpty();
		during(browser, "change-id", () -> browser.post("/logout"));
		during(browser, "change-id", () -> browser.logIn("ann"));
		assertThat(browser.get("/me")).isEqualTo("ann");
	}

	@Test
	@Tag("thorough")
	void handlerSeesTheUserOfTheSubscription() {
		Browser browser = browser().logIn("ann");
		assertThat(browser.post("/greet/object").body()).isEqualTo("Hello ann");
		assertThat(browser.post("/greet/method").body()).isEqualTo("Hello ann");
		HttpResponse<String> refused = browser.post("/greet/refused");
		assertThat(refused.statusCode()).isEqualTo(409);
		assertThat(refused.body()).contains("Not today");
	}

	@Test
	@Tag("thorough")
	void blockingCallFailsAndNamesTheAlternative() {
		assertThat(browser().post("/greet/blocking").body()).contains("would block", "ReactiveVrOperations");
		assertThat(browser().post("/greet/lock").body()).contains("would block", "ReactiveVrOperations");
	}

	@Test
	@Tag("thorough")
	void evictionOfAReactiveMethodReachesAllInstances() {
		Browser browser = browser();
		IntStream.range(0, 3).forEach((i) -> browser.get("/price"));
		String raised = browser.post("/price").body();
		await().atMost(Duration.ofMinutes(1))
			.until(() -> IntStream.range(0, 3).allMatch((i) -> browser.get("/price").equals(raised)));
	}

	@Test
	@Tag("thorough")
	void endpointHasItsOperationsAndAccessRules() {
		Browser ann = browser().logIn("ann");
		assertThat(ann.get("/actuator/health/readiness")).contains("UP");
		assertThat(ann.get("/actuator/vr")).contains("\"epoch\"");
		assertThat(ann.post("/actuator/vr/backup").statusCode()).isEqualTo(403);
		assertThat(ann.post("/actuator/vr/leadership-transfer").statusCode()).isEqualTo(403);
		Browser root = browser().logIn("root");
		HttpResponse<String> backup = root.post("/actuator/vr/backup");
		assertThat(backup.headers().firstValue("Content-Disposition")).isPresent();
		assertThat(backup.body()).startsWith("VRBKDATA").doesNotContain("vr.sessions");
		assertThat(root.post("/actuator/vr/backup?consistency=eventual").statusCode()).isEqualTo(400);
		assertThat(root.post("/actuator/vr/upgrade?dry=true").body()).contains("unknown parameter 'dry'");
		assertThat(root.post("/actuator/vr/upgrade", "{\"dry\":true}").body()).contains("takes no body");
		assertThat(root.post("/actuator/vr/entries/orders?key=1", "{}").body()).contains("allow-corrections");
		assertThat(root.post("/actuator/vr/reconfiguration", "{\"member\":[]}").body())
			.contains("unknown field 'member'");
		assertThat(
				root.post("/actuator/vr/reconfiguration", "{\"expectedEpoch\":7,\"members\":[\"a:1\",\"b:1\",\"c:1\"]}")
					.statusCode())
			.isEqualTo(409);
	}

	@Test
	@Tag("thorough")
	void withoutAQuorumRequestsGetProblemDetails() {
		try (EmbeddedVrCluster small = EmbeddedVrCluster.of(Shop.class)
			.properties(PROPERTIES)
			.property("vr.timing.request-timeout", "2s")
			.build()) {
			small.start();
			Browser known = new Browser(List.of(small.baseUrl(2)));
			Browser visitor = known.duplicate();
			known.cookie = "SESSION=unknown";
			small.kill(0);
			small.kill(1);
			await().atMost(Duration.ofMinutes(1)).until(() -> !small.status(2).available());
			HttpResponse<String> read = known.send("GET", "/get/cart").join();
			assertThat(read.statusCode()).isEqualTo(503);
			assertThat(read.headers().firstValue("Retry-After")).isPresent();
			assertThat(read.body()).contains("session-unavailable");
			HttpResponse<String> write = visitor.post("/put/cart");
			assertThat(write.body()).contains("session-not-saved");
			assertThat(write.headers().allValues("Set-Cookie")).isEmpty();
			assertThat(visitor.post("/greet/object").headers().firstValue("Content-Type"))
				.hasValue("application/problem+json");
		}
	}

}
