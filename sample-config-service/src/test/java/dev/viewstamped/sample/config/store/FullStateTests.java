package dev.viewstamped.sample.config.store;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.ConfigServiceApplication;
import dev.viewstamped.sample.config.Http;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FullState}, and for the bounds of the {@link History} and the
 * {@link AuditLog}, with a small quota.
 */
@Tag("slow")
@Tag("thorough")
class FullStateTests {

	private static final String SOURCE = "/api/v1/configs/shop/prod/";

	private static final String VALUE = "x".repeat(4000);

	@TempDir
	private Path directory;

	/**
	 * The steps share one test because each start takes seconds.
	 */
	@Test
	void spaceCanBeFreedAtAndBeyondTheQuota() {
		try (ConfigurableApplicationContext context = start("400KB")) {
			Http http = http(context);
			largeValuesAndCommentsDoNotExceedTheBoundOfTheHistory(http);
			historyAndAuditLogStayWithinTheirBounds(http);
			assertThat(change(http, "tiny", 40, "'value':''").statusCode()).isEqualTo(200);
			int count = fill(http);
			pruningFreesSpace(http);
			fill(http);
			deletingFreesSpace(http, count);
			fill(http);
		}
		try (ConfigurableApplicationContext context = start("50KB",
				"--config.security.users.admin.password={noop}password",
				"--config.security.users.admin.roles=operator:*", "--management.endpoint.vr.access=unrestricted")) {
			Http http = http(context, "Authorization",
					"Basic " + HttpHeaders.encodeBasicAuth("admin", "password", null));
			fill(http);
			smallEntriesCanBeDeletedWithIdempotencyKeys(http);
			actionsAreStillAudited(http);
			signOutStillEndsTheSession(http(context));
			for (String key : Http.json(http.get("/api/v1/configs/shop/prod")).get("entries").propertyNames()) {
				assertThat(http.delete(SOURCE + key).statusCode()).isEqualTo(204);
			}
			assertThat(http.put(SOURCE + "new", "1").statusCode()).isEqualTo(201);
		}
	}

	private void largeValuesAndCommentsDoNotExceedTheBoundOfTheHistory(Http http) {
		String large = "x".repeat(110_000);
		change(http, "small", 240, "'value':''");
		change(http, "small", 240, "'value':''");
		http.put(SOURCE + "large", large);
		assertThat(http.put(SOURCE + "large", "").statusCode()).isEqualTo(200);
		assertThat(versions(http, "large")).isEqualTo(1);
		http.delete("/api/v1/history?retain=0");
		assertThat(http
			.postJson("/api/v1/changes",
					"{'comment':'" + large
							+ "','changes':[{'application':'shop','profile':'prod','key':'large','delete':true}]}")
			.statusCode()).isEqualTo(200);
		assertThat(versions(http, "large")).isZero();
		change(http, "small", 240, "'delete':true");
		http.delete("/api/v1/history?retain=0");
	}

	private void smallEntriesCanBeDeletedWithIdempotencyKeys(Http http) {
		for (int i = 0; i < 20; i++) {
			assertThat(
					http.delete(SOURCE + "tiny" + i + "?comment=" + "c".repeat(25 * i), "Idempotency-Key", "tiny" + i)
						.statusCode())
				.isEqualTo(204);
		}
		assertThat(change(http, "tiny", 22, "'delete':true").statusCode()).isEqualTo(200);
	}

	private void actionsAreStillAudited(Http http) {
		assertThat(http.send("POST", "/actuator/vr/backup", null).statusCode()).isEqualTo(200);
		Awaitility.await()
			.atMost(Duration.ofSeconds(60))
			.until(() -> http.get("/api/v1/audit?size=1").body().contains("POST /actuator/vr/backup"));
		long revision = Http.json(http.get(SOURCE + "tiny39")).get("revision").longValue();
		assertThat(http.send("POST", SOURCE + "tiny39/history/" + revision + "/reveal", null).statusCode())
			.isEqualTo(200);
		assertThat(Http.json(http.get("/api/v1/audit?size=1")).findValuesAsString("action")).containsExactly("reveal");
	}

	private void signOutStillEndsTheSession(Http browser) {
		HttpResponse<String> page = browser.get("/login");
		String form = page.body().replaceAll("(?s).*name=\"_csrf\" value=\"(.*?)\".*", "_csrf=$1");
		String type = MediaType.APPLICATION_FORM_URLENCODED_VALUE;
		String token = cookie(page, "XSRF-TOKEN");
		String session = cookie(browser.send("POST", "/login", form + "&username=admin&password=password",
				"Content-Type", type, "Cookie", token), "config-session");
		assertThat(browser.get("/api/v1/session", "Cookie", session).statusCode()).isEqualTo(200);
		assertThat(browser.send("POST", "/logout", form, "Content-Type", type, "Cookie", token + "; " + session)
			.statusCode()).isEqualTo(302);
		assertThat(browser.get("/api/v1/session", "Cookie", session).statusCode()).isEqualTo(401);
	}

	private static String cookie(HttpResponse<?> response, String name) {
		return response.headers()
			.allValues("Set-Cookie")
			.stream()
			.filter((cookie) -> cookie.startsWith(name + "="))
			.findFirst()
			.orElseThrow()
			.split(";")[0];
	}

	private static HttpResponse<String> change(Http http, String prefix, int count, String change) {
		return http.postJson("/api/v1/changes", IntStream.range(0, count)
			.mapToObj((i) -> "{'application':'shop','profile':'prod','key':'%s%s',%s}".formatted(prefix, i, change))
			.collect(Collectors.joining(",", "{'changes':[", "]}")));
	}

	private void historyAndAuditLogStayWithinTheirBounds(Http http) {
		for (int i = 0; i < 160; i++) {
			assertThat(http.put(SOURCE + "hot" + i / 16, VALUE).statusCode()).isIn(200, 201);
		}
		assertThat(versions(http, "hot0")).isEqualTo(1);
		assertThat(versions(http, "hot9")).isEqualTo(16);
		JsonNode audit = Http.json(http.get("/api/v1/audit?size=1000"));
		assertThat(audit.get("records").size()).isBetween(100, 159);
		assertThat(audit.get("discardedThrough").longValue()).isPositive();
	}

	private void pruningFreesSpace(Http http) {
		assertThat(versions(http, "hot9")).as("a refused write discards nothing").isEqualTo(16);
		assertThat(http.delete("/api/v1/history?retain=0").statusCode()).isEqualTo(200);
		assertThat(http.put(SOURCE + "after-pruning", VALUE).statusCode()).isEqualTo(201);
	}

	private void deletingFreesSpace(Http http, int count) {
		for (int i = 0; i < count; i++) {
			assertThat(http.delete(SOURCE + "k" + i).statusCode()).isEqualTo(204);
		}
		for (int i = 0; i < count - 5; i++) {
			String[] header = { "Idempotency-Key", "key" + i };
			assertThat(http.put(SOURCE + "again" + i, VALUE.substring(500), header).statusCode()).isEqualTo(201);
			assertThat(http.put(SOURCE + "again" + i, VALUE.substring(500), header).statusCode()).isEqualTo(201);
		}
	}

	/**
	 * Add entries until the quota refuses one.
	 * @return the number of entries
	 */
	private static int fill(Http http) {
		int count = 0;
		HttpResponse<String> response;
		do {
			response = http.put(SOURCE + "k" + count++, VALUE, "If-None-Match", "*");
		}
		while (response.statusCode() == 201 || response.statusCode() == 412);
		assertThat(response.statusCode()).isEqualTo(507);
		assertThat(response.body()).contains("DELETE /api/v1/history");
		return count - 1;
	}

	private static int versions(Http http, String key) {
		return Http.json(http.get(SOURCE + key + "/history")).get("versions").size();
	}

	private ConfigurableApplicationContext start(String quota, String... arguments) {
		return SpringApplication.run(ConfigServiceApplication.class,
				Stream
					.concat(Stream.of(arguments),
							Stream.of("--server.port=0", "--vr.embedded.replicas=0", "--vr.storage.mode=durable",
									"--vr.storage.directory=" + this.directory, "--vr.timing.request-timeout=60s",
									"--vr.limits.state-size=" + quota, "--config.history.max-size=100KB",
									"--config.audit.max-size=40KB", "--vr.idempotency.max-size=100KB"))
					.toArray(String[]::new));
	}

	private static Http http(ConfigurableApplicationContext context, String... always) {
		return new Http("http://localhost:" + context.getEnvironment().getRequiredProperty("local.server.port")) {

			@Override
			public HttpResponse<String> send(String method, String path, @Nullable String body, String... headers) {
				return super.send(method, path, body,
						Stream.of(always, headers).flatMap(Stream::of).toArray(String[]::new));
			}

		};
	}

}
