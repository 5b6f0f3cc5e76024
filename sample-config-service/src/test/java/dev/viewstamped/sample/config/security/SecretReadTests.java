package dev.viewstamped.sample.config.security;

import java.util.Objects;

import dev.viewstamped.sample.config.Http;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a person's read of a secret is recorded on every path of the Config Server.
 */
@SecuredServiceTest
@Tag("thorough")
class SecretReadTests {

	private final Http http;

	SecretReadTests(@LocalServerPort int port) {
		this.http = new Http("http://localhost:" + port);
	}

	@ParameterizedTest
	@CsvSource({ "shop, shop/audited", "shop, shop/audited/main", "shop, shop-audited.properties",
			"shop, main/shop-audited.json", "shop, shop-audited.yml?resolvePlaceholders=false",
			"application, shop/shared" })
	void readOfAPersonIsRecordedAndThatOfAnApplicationIsNot(String owner, String path) {
		String source = owner + (owner.equals("shop") ? "/audited" : "/shared");
		this.http.send("PUT", "/api/v1/configs/" + source + "/token", "{\"value\":\"s3cret\",\"secret\":true}",
				AccessTableTests.basic("root"));
		assertThat(read(path, "client").path("action").asString()).isEqualTo("put");
		JsonNode record = read(path, "operator");
		assertThat(record.path("action").asString()).isEqualTo("reveal");
		assertThat(record.path("author").asString()).isEqualTo("operator");
		assertThat(record.path("application").asString()).isEqualTo("shop");
		assertThat(record.path("comment").asString()).contains(source, "token").doesNotContain("s3cret");
		assertThat(read(path, "client", "Sec-Fetch-Site", "none").path("author").asString()).as("in a browser")
			.isEqualTo("client");
	}

	/**
	 * Read a secret, and return the newest audit record.
	 */
	private JsonNode read(String path, String user, String... headers) {
		assertThat(
				this.http
					.get("/config-server/" + path,
							Objects.requireNonNull(
									StringUtils.concatenateStringArrays(AccessTableTests.basic(user), headers)))
					.body())
			.contains("s3cret");
		return Http.json(this.http.get("/api/v1/audit?size=1", AccessTableTests.basic("root"))).at("/records/0");
	}

}
