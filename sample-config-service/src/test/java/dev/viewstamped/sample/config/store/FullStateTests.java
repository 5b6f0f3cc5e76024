package dev.viewstamped.sample.config.store;

import java.net.http.HttpResponse;
import java.nio.file.Path;

import dev.viewstamped.sample.config.ConfigServiceApplication;
import dev.viewstamped.sample.config.Http;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FullState}, and for the bounds of the {@link History} and the
 * {@link AuditLog}, with a small quota.
 */
@Tag("slow")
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
			historyAndAuditLogStayWithinTheirBounds(http);
			int count = fill(http);
			pruningFreesSpace(http);
			fill(http);
			deletingFreesSpace(http, count);
			fill(http);
		}
		try (ConfigurableApplicationContext context = start("50KB")) {
			Http http = http(context);
			fill(http);
			for (String key : Http.json(http.get("/api/v1/configs/shop/prod")).get("entries").propertyNames()) {
				assertThat(http.delete(SOURCE + key).statusCode()).isEqualTo(204);
			}
			assertThat(http.put(SOURCE + "new", "1").statusCode()).isEqualTo(201);
		}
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

	private ConfigurableApplicationContext start(String quota) {
		return SpringApplication.run(ConfigServiceApplication.class, "--server.port=0", "--vr.embedded.replicas=0",
				"--vr.storage.mode=durable", "--vr.storage.directory=" + this.directory,
				"--vr.timing.request-timeout=60s", "--vr.limits.state-size=" + quota, "--config.history.max-size=100KB",
				"--config.audit.max-size=40KB");
	}

	private static Http http(ConfigurableApplicationContext context) {
		return new Http("http://localhost:" + context.getEnvironment().getRequiredProperty("local.server.port"));
	}

}
