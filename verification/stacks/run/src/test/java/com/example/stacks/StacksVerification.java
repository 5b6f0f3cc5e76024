package com.example.stacks;

import java.net.CookieManager;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import com.example.stacks.Instances.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static com.example.stacks.Instances.HTTP_PORT;
import static com.example.stacks.Instances.OWN_PORT;
import static com.example.stacks.Instances.await;
import static com.example.stacks.Instances.request;
import static com.example.stacks.Instances.send;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the application as three processes on each web stack. See
 * {@code docs/reference/compatibility.md}.
 */
class StacksVerification {

	private static final Pattern CSRF_TOKEN = Pattern.compile("name=\"_csrf\"[^>]* value=\"([^\"]+)\"");

	@ParameterizedTest(name = "{0}")
	@CsvSource({ "tomcat, tomcat, false, false", "jetty, jetty, false, false", "webflux, webflux, true, false",
			"worker, worker, true, false", "aot, tomcat, true, true", "war, war, false, false" })
	void losesNoWriteWhenThePrimaryIsKilled(String name, String module, boolean ownPort, boolean aot) throws Exception {
		try (Instances instances = new Instances(name, module, ownPort, "-Dspring.aot.enabled=" + aot)) {
			instances.startAll();
			assertThat(instances.log(1).lines().filter((line) -> line.contains(" WARN "))).hasSizeLessThan(2);
			Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
			AtomicBoolean writing = new AtomicBoolean(true);
			CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
				for (int number = 0; writing.get(); number++) {
					if (send("POST", HTTP_PORT + number % 3, "/ledger/" + number).status() == 200) {
						acknowledged.add(number);
					}
				}
			});
			await("writes succeed", () -> acknowledged.size() > 50);
			int primary = instances.primary();
			instances.kill(primary);
			int before = acknowledged.size();
			await("writes succeed again", () -> acknowledged.size() > before + 50);
			writing.set(false);
			writer.join();
			for (int survivor : List.of((primary + 1) % 3, (primary + 2) % 3)) {
				assertThat(send("GET", HTTP_PORT + survivor, "/ledger").body().split(" "))
					.allMatch((entry) -> entry.endsWith("=1"))
					.containsAll(acknowledged.stream().map((number) -> number + "=1").toList());
			}
			instances.stop((primary + 1) % 3);
			assertThat(instances.log((primary + 1) % 3)).doesNotContain("NoClassDefFoundError");
			System.out.printf("%s: all %s acknowledged writes were applied once%n", name, acknowledged.size());
		}
	}

	@Test
	void aotRefusesASettingThatItWouldIgnore() throws Exception {
		try (Instances instances = new Instances("frozen", "tomcat", false, "-Dspring.aot.enabled=true",
				"-Dvr.cache.enabled=true")) {
			instances.start(0).awaitExit(Instances.TIMEOUT);
			assertThat(instances.log(0)).contains("ahead of time when 'vr.cache.enabled' was false");
		}
	}

	@Test
	void workerDrainsAndTakesABackup() throws Exception {
		try (Instances instances = new Instances("drain", "worker", true)) {
			instances.startAll();
			assertThat(send("GET", OWN_PORT, "/vr/liveness")).isEqualTo(new Response(200, "{\"status\":\"UP\"}"));
			assertThat(send("POST", HTTP_PORT, "/ledger/4711").status()).isEqualTo(200);
			HttpRequest.Builder backup = request(OWN_PORT, "/vr/operator/backup")
				.POST(HttpRequest.BodyPublishers.noBody());
			assertThat(send(Instances.CLIENT, backup).status()).isEqualTo(403);
			assertThat(send(Instances.CLIENT, backup.header("VR-Secret", Instances.SECRET)).body()).contains("counts");
			instances.stop(0);
			assertThat(instances.log(0)).contains("is draining", "the other members no longer need it");
			instances.kill(1);
			// Only an operator can know that both are gone for good
			HttpRequest.Builder recovery = request(OWN_PORT + 2, "/vr/operator/recovery")
				.header("VR-Secret", Instances.SECRET)
				.POST(HttpRequest.BodyPublishers.ofString("{\"gone\":[0,1]}"));
			await("the recovery is accepted", () -> send(Instances.CLIENT, recovery).status() / 100 == 2);
			await("the ledger is back", () -> send("GET", HTTP_PORT + 2, "/ledger").body().equals("4711=1"));
		}
	}

	@Test
	void killedMemberRejoinsWhileAllRequestThreadsAreBusy() throws Exception {
		try (Instances instances = new Instances("busy", "tomcat", true, "-Dserver.tomcat.threads.max=4",
				"-Dserver.tomcat.threads.min-spare=1")) {
			instances.startAll();
			assertThat(send("GET", HTTP_PORT, "/vr/peer").status()).isEqualTo(404);
			for (int id = 0; id < 3; id++) {
				occupy(instances, id);
			}
			instances.kill(0);
			instances.start(0);
			await("member 0 has started", () -> instances.log(0).contains("Tomcat started"));
			occupy(instances, 0);
			instances.awaitReady(0);
			assertThat(instances.log(0)).contains("status normal, role backup");
		}
	}

	private static void occupy(Instances instances, int id) {
		for (int i = 0; i < 20; i++) {
			Instances.CLIENT.sendAsync(request(HTTP_PORT + id, "/hang").build(),
					HttpResponse.BodyHandlers.discarding());
		}
		await("all threads hang", () -> instances.log(id).lines().filter("A request hangs"::equals).count() == 4);
	}

	@Test
	void gatewaysKeepALoginThroughAKillAndARollout() throws Exception {
		String route = "-Dspring.cloud.gateway.server.webflux.routes[0].";
		try (Instances instances = new Instances("gateway", "gateway", true, "-XX:+AllowRedefinitionToAddDeleteMethods",
				"-Djdk.attach.allowAttachSelf=true", "-Dspring.security.user.password=secret", route + "id=me",
				route + "uri=forward:/me", route + "predicates[0]=Path=/api/**")) {
			instances.startAll();
			HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
			String token = CSRF_TOKEN.matcher(send(browser, request(HTTP_PORT, "/login")).body())
				.results()
				.findFirst()
				.orElseThrow()
				.group(1);
			send(browser, request(HTTP_PORT + 1, "/login").header("Content-Type", "application/x-www-form-urlencoded")
				.POST(HttpRequest.BodyPublishers.ofString("username=user&password=secret&_csrf=" + token)));
			assertLoggedIn(browser, 0, 1, 2);
			send(browser, request(HTTP_PORT, "/sleep"));
			assertThat(instances.log(0)).as("a report of a call that does block")
				.contains("Blocked by java.lang.Thread.sleep");
			assertNotBlocked(instances, 0);
			instances.kill(0);
			assertLoggedIn(browser, 1, 2);
			instances.start(0);
			instances.awaitReady(0);
			for (int id = 0; id < 3; id++) {
				instances.stop(id);
				assertNotBlocked(instances, id);
				assertLoggedIn(browser, (id + 1) % 3, (id + 2) % 3);
				instances.start(id);
				instances.awaitReady(id);
			}
			assertLoggedIn(browser, 0, 1, 2);
			IntStream.range(0, 3).forEach((id) -> assertNotBlocked(instances, id));
		}
	}

	private static void assertLoggedIn(HttpClient browser, int... ids) {
		for (int id : ids) {
			assertThat(send(browser, request(HTTP_PORT + id, "/api/me"))).isEqualTo(new Response(200, "user"));
			assertThat(send(browser, request(HTTP_PORT + id, "/ledger")).status()).isEqualTo(200);
		}
		assertThat(IntStream.range(0, 60)
			.parallel()
			.mapToObj((i) -> send(browser, request(HTTP_PORT + ids[i % ids.length], "/api/me")).body()))
			.containsOnly("user");
	}

	private static void assertNotBlocked(Instances instances, int id) {
		assertThat(instances.log(id).lines())
			.noneMatch((line) -> line.startsWith("Blocked by") && line.contains("dev.viewstamped"));
	}

}
