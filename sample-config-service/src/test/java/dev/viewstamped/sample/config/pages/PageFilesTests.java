package dev.viewstamped.sample.config.pages;

import java.net.http.HttpResponse;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what the server does for the pages.
 */
@ServiceTest
class PageFilesTests {

	private final Http http;

	PageFilesTests(@LocalServerPort int port) {
		this.http = new Http("http://localhost:" + port);
	}

	@ParameterizedTest
	@ValueSource(strings = { "*/*", "text/html", "application/json" })
	void rootLeadsToPagesAndConsoleWithoutJavaScript(String accept) {
		HttpResponse<String> response = this.http.get("/", "Accept", accept);
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(Http.header(response, "Content-Type")).startsWith("text/html");
		assertThat(Http.header(response, "Content-Security-Policy")).contains("default-src").doesNotContain("unsafe");
		assertThat(response.body()).contains("href=\"#/configs\"", "href=\"vr-console/\"", "href=\"v3/api-docs\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "theme.css", "ui.js", "jsdiff/diff/array.js", "pages/home.js" })
	void filesAreRevalidatedByContent(String file) {
		HttpResponse<String> response = this.http.get("/ui/" + file);
		assertThat(Http.header(response, "Cache-Control")).isEqualTo("no-cache");
		assertThat(this.http.get("/ui/" + file, "If-None-Match", Http.requiredHeader(response, "ETag")).statusCode())
			.isEqualTo(304);
	}

	@Test
	void parameterReplacesOnlyPlaceholderAndOnlyWithDots() {
		assertThat(keyWrittenBy("-?key=..")).isEqualTo("..");
		assertThat(keyWrittenBy("-?key=.")).isEqualTo(".");
		assertThat(keyWrittenBy("-")).isEqualTo("-");
		assertThat(keyWrittenBy("-?key=other")).isEqualTo("-");
		assertThat(keyWrittenBy("plain?key=..")).isEqualTo("plain");
	}

	private String keyWrittenBy(String end) {
		return Http.json(this.http.put("/api/v1/configs/dot-names/default/" + end, "1")).get("key").asString();
	}

}
