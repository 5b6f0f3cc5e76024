package dev.viewstamped.sample.config.api;

import java.util.Locale;
import java.util.UUID;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CatalogController}.
 */
@ServiceTest
class CatalogControllerTests {

	private final String application = "app-" + UUID.randomUUID();

	private final String source = "/api/v1/configs/" + this.application + "/prod";

	private final Http http;

	CatalogControllerTests(@LocalServerPort int port) {
		this.http = new Http("http://localhost:" + port);
	}

	@Test
	void sourceIsListedWhileItHasEntriesOrHistory() {
		this.http.put(this.source + "/a", "1");
		assertThat(this.http.get("/api/v1/configs").body()).contains(this.application);
		this.http.delete(this.source + "/a");
		assertThat(this.http.get("/api/v1/configs").body()).contains(this.application);
		this.http.delete("/api/v1/history/" + this.application + "?retain=0");
		assertThat(this.http.get("/api/v1/configs").body()).doesNotContain(this.application);
	}

	@Test
	void searchFindsNamesAndPlainValuesInPages() {
		String text = UUID.randomUUID().toString();
		this.http.put(this.source + "/a-" + text, "1");
		this.http.put(this.source + "/b", "x" + text.toUpperCase(Locale.ROOT));
		this.http.put(this.source + "/c", "other");
		this.http.putBody(this.source + "/d", "{\"value\":\"" + text + "\",\"secret\":true}");
		JsonNode first = Http.json(this.http.get("/api/v1/search?size=1&q=" + text));
		JsonNode rest = Http
			.json(this.http.get("/api/v1/search?q=" + text + "&after=" + first.get("nextAfter").stringValue()));
		assertThat(first.findValuesAsString("key")).containsExactly("a-" + text);
		assertThat(rest.findValuesAsString("key")).containsExactly("b");
		assertThat(rest.get("nextAfter").isNull()).isTrue();
	}

}
