package dev.viewstamped.sample.config.store;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the writes of one application leave the history and the audit records of the
 * others alone.
 */
@Tag("slow")
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "vr.storage.mode=memory", "config.history.max-size=60KB", "config.audit.max-size=20KB",
				"spring.main.lazy-initialization=true" })
@EmbeddedVr
@DirtiesContext
@Tag("thorough")
class SharesTests {

	private static final String VALUE = "x".repeat(4000);

	private final Http http;

	SharesTests(@LocalServerPort int port) {
		this.http = new Http("http://localhost:" + port);
	}

	@Test
	void floodDisplacesOnlyItsOwnRecordsAndLeavesRoomForNewcomers() {
		put("quiet", 10);
		long shared = Http
			.json(this.http.postJson("/api/v1/changes",
					"{'changes':[%s,%s]}".formatted(change("quiet", "both"), change("flood", "both"))))
			.get("revision")
			.longValue();
		assertThat(audit("").at("/records/0/changes")).hasSize(2);
		JsonNode before = audit("?application=quiet");
		put("flood", 19);
		for (int i = 0; i < 3; i++) {
			String changes = IntStream.range(0, 100)
				.mapToObj((key) -> change("flood", "k" + key))
				.collect(Collectors.joining(","));
			assertThat(this.http.postJson("/api/v1/changes", "{'changes':[" + changes + "]}").statusCode())
				.isEqualTo(200);
		}
		assertThat(versions("quiet")).as("although that is more than half of the history").isEqualTo(10);
		assertThat(audit("?application=quiet")).isEqualTo(before);
		assertThat(versions("flood")).isEqualTo(1);
		assertThat(audit("?application=flood").get("records")).hasSize(1);
		assertThat(audit("?application=flood").get("discardedThrough").longValue()).isGreaterThan(shared);
		assertThat(this.http.postJson("/api/v1/changes/" + shared + "/rollback", "{}").statusCode())
			.as("half of a revision is not undone")
			.isEqualTo(404);

		put("newcomer", 15);
		assertThat(versions("newcomer")).as("a third of the history").isEqualTo(5);
		assertThat(audit("?application=newcomer").get("records")).hasSize(15);
		assertThat(versions("quiet")).isEqualTo(10);
		assertThat(audit("?application=quiet")).isEqualTo(before);
	}

	private static String change(String application, String key) {
		return "{'application':'%s','profile':'prod','key':'%s','value':''}".formatted(application, key);
	}

	private void put(String application, int count) {
		for (int i = 0; i < count; i++) {
			assertThat(this.http.put("/api/v1/configs/" + application + "/prod/key", VALUE).statusCode()).isIn(200,
					201);
		}
	}

	private int versions(String application) {
		return Http.json(this.http.get("/api/v1/configs/" + application + "/prod/key/history")).get("versions").size();
	}

	private JsonNode audit(String query) {
		return Http.json(this.http.get("/api/v1/audit" + query));
	}

}
