package dev.viewstamped.embedded;

import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.internal.boot.console.Http;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for crashing and restarting embedded replicas through the endpoint, and for what
 * the console is told meanwhile.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class ConsoleDemoTests {

	private final Http http = new Http();

	/** The base URL of each member's Actuator server. */
	private final List<String> servers = new ArrayList<>();

	@Test
	void firstMemberCrashesAndRestartsUnderLoad(CapturedOutput output) {
		List<String> addresses;
		try (ConfigurableApplicationContext first = start()) {
			addresses = first.getBean(VrConnectionDetails.class).getMembers();
			eventually(() -> assertThat(output).contains("  console: http://" + addresses.get(0) + "/vr-console/"));
			assertThat(this.http.status("GET", url(0, "/demo"), "X-Forwarded-For", "192.0.2.1")).isEqualTo(404);
			assertThat(this.http.status("POST", url(0, "/demo/crash/0"), "Sec-Fetch-Site", "cross-site"))
				.isEqualTo(403);
			assertThat(post(0, "crash/3").statusCode()).isEqualTo(404);
			assertThat(post(0, "restart/0").statusCode()).isEqualTo(409);
			assertThat(post(0, "load").body()).contains("\"running\":true");
			int primary = get(1, "").at("/primary/memberId").asInt();
			assertThat(primary).isZero();

			assertThat(post(0, "crash/0").statusCode()).as("the response of the member that crashes").isEqualTo(202);
			HttpResponse<String> second = post(1, "crash/2");
			assertThat(second.statusCode()).isEqualTo(409);
			assertThat(second.body()).contains("memory only, and would be lost");
			for (int survivor : List.of(1, 2)) {
				eventually(() -> assertThat(events(survivor, "view-change")).isNotEmpty());
				JsonNode change = events(survivor, "view-change").get(0);
				assertThat(change.path("reason").asString()).isIn("primary-gone", "primary-silent");
				assertThat(change.path("previousPrimary").asInt(-1)).isZero();
				assertThat(change.path("pauseMillis").asLong()).isPositive();
				eventually(() -> assertThat(get(survivor, "").at("/peers/0/reachable").asBoolean(true)).isFalse());
				assertThat(events(survivor, "member-down")).isNotEmpty();
			}
			long commit = get(1, "").path("commitNumber").asLong();
			eventually(() -> assertThat(get(1, "").path("commitNumber").asLong()).isGreaterThan(commit + 10));

			assertThat(post(2, "restart/0").statusCode()).isEqualTo(202);
			assertThat(post(2, "crash/1").statusCode()).as("while member 0 recovers").isEqualTo(409);
			awaitHealthy();
			assertThat(events(1, "member-up")).isNotEmpty();
			assertThat(events(0, "started")).hasSize(1);
			eventually(() -> assertThat(get(1, "/activity").path("samples"))
				.anyMatch((sample) -> sample.path("commands").asLong(0) > 0)
				.anyMatch((sample) -> sample.at("/latencyMillis/p99").asDouble(0) > 0));
			assertThat(this.http.status("GET", url(1, "/activity?from=yesterday"))).isEqualTo(400);
			assertThat(this.http.send("DELETE", url(0, "/demo/load")).body()).contains("\"running\":false");
			assertThat(get(0, "/maps").toString()).contains("vr.demo")
				.doesNotContainIgnoringCase("\"kind\":\"undeclared");
		}
		addresses.forEach((address) -> assertClosed("http://" + address));
	}

	@Test
	void durableMembersCrashUntilOneIsLeftAndKeepTheirPortsAndDirectories(@TempDir Path directory) {
		try (ConfigurableApplicationContext first = start("--vr.storage.mode=durable",
				"--vr.storage.directory=" + directory + "/${server.port}", "--management.server.port=0")) {
			assertThat(this.servers).doesNotHaveDuplicates()
				.noneMatch((url) -> url.endsWith(":" + first.getEnvironment().getProperty("local.server.port")));
			eventually(() -> assertThat(get(0, "").path("commitNumber").asLong()).isPositive());
			String groupId = get(0, "").path("groupId").asString();
			assertThat(post(1, "crash/0").statusCode()).isEqualTo(202);
			assertThat(post(1, "crash/2").statusCode()).isEqualTo(202);
			HttpResponse<String> last = post(1, "crash/1");
			assertThat(last.statusCode()).isEqualTo(409);
			assertThat(last.body()).contains("the last replica that can serve the console");

			assertThat(post(1, "restart/0").statusCode()).isEqualTo(202);
			// The crash is asynchronous, so until then the old application may respond
			eventually(() -> assertThat(get(1, "/demo").at("/replicas/0/state").asString()).isEqualTo("running"));
			eventually(() -> assertThat(get(0, "/status").path("status").asString()).isEqualTo("normal"));
			assertThat(get(0, "").path("groupId").asString()).isEqualTo(groupId);
			assertThat(post(1, "restart/2").statusCode()).as("closing waits for this restart").isEqualTo(202);
		}
		this.servers.forEach(ConsoleDemoTests::assertClosed);
	}

	private ConfigurableApplicationContext start(String... args) {
		ConfigurableApplicationContext first = new SpringApplicationBuilder(Application.class)
			.properties("server.port=0", "vr.embedded.replicas=3", "vr.console.enabled=true",
					"vr.timing.view-change-timeout=5s", "management.endpoints.web.exposure.include=vr",
					"management.endpoint.vr.access=unrestricted")
			.run(args);
		this.servers.add("http://localhost:" + first.getEnvironment().getProperty("local.management.port"));
		awaitHealthy(0);
		List<String> consoles = get(0, "").path("configuration")
			.valueStream()
			.map((member) -> member.path("consoleUrl").asString())
			.toList();
		assertThat(consoles).hasSize(3).startsWith(this.servers.get(0) + "/vr-console/");
		consoles.subList(1, 3).forEach((url) -> this.servers.add(url.replace("/vr-console/", "")));
		return first;
	}

	private void awaitHealthy() {
		List.of(0, 1, 2).forEach(this::awaitHealthy);
	}

	private void awaitHealthy(int memberId) {
		eventually(() -> {
			assertThat(get(memberId, "/demo").path("replicas")).hasSize(3)
				.allMatch((replica) -> replica.path("state").asString().equals("running")
						&& !replica.has("crashRefusal"));
			JsonNode node = get(memberId, "");
			assertThat(node.path("peers")).hasSize(2)
				.allMatch((peer) -> peer.path("reachable").asBoolean()
						&& peer.path("status").asString().equals("normal"));
			assertThat(node.findValuesAsString("role")).containsExactlyInAnyOrder("primary", "backup", "backup");
		});
	}

	private List<JsonNode> events(int memberId, String type) {
		return get(memberId, "/timeline").path("events")
			.valueStream()
			.filter((event) -> event.path("type").asString().equals(type))
			.toList();
	}

	private JsonNode get(int memberId, String path) {
		return this.http.json(url(memberId, path));
	}

	private HttpResponse<String> post(int memberId, String action) {
		return this.http.send("POST", url(memberId, "/demo/" + action));
	}

	private String url(int memberId, String path) {
		return this.servers.get(memberId) + "/actuator/vr" + path;
	}

	private static void eventually(ThrowingRunnable assertion) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(90))
			.ignoreException(UncheckedIOException.class)
			.untilAsserted(assertion);
	}

	private static void assertClosed(String url) {
		assertThatIOException().as(url).isThrownBy(() -> new Socket("localhost", URI.create(url).getPort()).close());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
