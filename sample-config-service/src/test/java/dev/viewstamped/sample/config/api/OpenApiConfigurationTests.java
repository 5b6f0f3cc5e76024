package dev.viewstamped.sample.config.api;

import java.util.List;
import java.util.regex.Pattern;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the OpenAPI document.
 */
@ServiceTest
class OpenApiConfigurationTests {

	private final JsonNode document;

	OpenApiConfigurationTests(@LocalServerPort int port) {
		this.document = Http.json(new Http("http://localhost:" + port).get("/v3/api-docs"));
	}

	@Test
	void everyOperationHasSummaryAndErrors() {
		assertThat(this.document.get("paths").propertyNames()).contains("/api/v1/changes",
				"/api/v1/configs/{application}/{profile}/{key}");
		this.document.get("paths").forEachEntry((path, operations) -> operations.forEachEntry((method, operation) -> {
			assertThat(operation.has("summary")).as("summary of %s %s", method, path).isTrue();
			assertThat(operation.get("responses").has("default")).isTrue();
		}));
	}

	@Test
	void pathParametersMatchTheirPaths() {
		this.document.get("paths").forEachEntry((path, operations) -> {
			List<String> variables = Pattern.compile("\\{(\\w+)}")
				.matcher(path)
				.results()
				.map((variable) -> variable.group(1))
				.toList();
			operations.forEach((operation) -> assertThat(operation.path("parameters")).as(path)
				.filteredOn((parameter) -> parameter.get("in").stringValue().equals("path"))
				.extracting((parameter) -> parameter.get("name").stringValue())
				.containsExactlyInAnyOrderElementsOf(variables));
		});
	}

	@Test
	void everyReferenceResolves() {
		assertThat(this.document.findValuesAsString("$ref")).isNotEmpty()
			.allMatch((reference) -> this.document.at(reference.substring(1)).isObject());
	}

	@Test
	void writeDescribesItsBodyAndHeaders() {
		JsonNode put = this.document.get("paths").get("/api/v1/configs/{application}/{profile}/{key}").get("put");
		assertThat(put.get("parameters").findValuesAsString("name")).contains("If-Match", "Idempotency-Key");
		assertThat(this.document.at("/components/schemas/EntryBody/properties").propertyNames())
			.containsExactlyInAnyOrder("value", "comment", "secret");
	}

}
