package dev.viewstamped.sample.config.web;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.UUID;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.never;

/**
 * Tests every error response of the API, through {@link ProblemHandler} and the code that
 * raises the errors.
 */
@ServiceTest
class ProblemTests {

	@Autowired
	private VrOperations vr;

	@LocalServerPort
	private int port;

	private Http http;

	private String pair;

	@BeforeEach
	void setUp() {
		this.http = new Http("http://localhost:" + this.port);
		this.pair = "/api/v1/configs/app-" + UUID.randomUUID() + "/prod";
	}

	@ParameterizedTest
	@ValueSource(strings = { "a%20", "%20a", "a%5Bb", "a,b", "a;b", "a;x=1", "a%3Bb", "a:b", "%25", "%0A", "a%09",
			"a%2Fb", "a%5Cb", "%FF", "%F0%9F%98%80" })
	void putWhenNameIsBadChangesNothing(String name) {
		for (String path : new String[] { "/api/v1/configs/" + name + "/prod/a",
				"/api/v1/configs/app/" + name + "/a" }) {
			assertPathIsRejected(path);
		}
	}

	@Test
	void tomcatProblemIsIndependentOfLocale() {
		Locale before = Locale.getDefault();
		Locale.setDefault(Locale.forLanguageTag("ar-EG"));
		try {
			assertProblem(this.http.put(this.pair + "/a%00b", "1"), 400, this.pair + "/a%00b", false);
		}
		finally {
			Locale.setDefault(before);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "a;b", "a;x=1", "%FF", "a%C3" })
	void putWhenKeyIsBadChangesNothing(String key) {
		assertPathIsRejected(this.pair + "/" + key);
	}

	private void assertPathIsRejected(String path) {
		assertProblem(this.http.put(path, "1"), 400, path, false);
		assertThat(this.http.get(path).statusCode()).isEqualTo(400);
		assertThat(this.http.delete(path).statusCode()).isEqualTo(400);
		then(this.vr).should(never()).executeForResult(any());
	}

	@Test
	void putWhenTomcatRejectsPathReturnsProblem() {
		String path = this.pair + "/a%00b";
		HttpResponse<String> response = this.http.put(path, "1");
		assertThat(Http.header(response, "Content-Type")).isEqualTo("application/problem+json;charset=UTF-8");
		assertProblem(response, 400, path, false);
		then(this.vr).should(never()).executeForResult(any());
	}

	@Test
	void requestWhenPathIsInvalidUriReturnsProblem() throws IOException {
		try (Socket socket = new Socket("localhost", this.port)) {
			socket.getOutputStream()
				.write("GET /api/v1/configs/a/b/<x> HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
					.getBytes(StandardCharsets.US_ASCII));
			String rawResponse = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			assertThat(rawResponse).startsWith("HTTP/1.1 400")
				.contains("application/problem+json", "\"retryable\":false");
		}
	}

	@Test
	void putWhenNameIsEmptyOrTooLongChangesNothing() {
		String name = "n".repeat(251);
		assertThat(this.http.put(this.pair + "/" + name, "1").statusCode()).isEqualTo(400);
		assertThat(this.http.put(this.pair + "/", "1").statusCode()).isEqualTo(400);
		assertThat(this.http.put("/api/v1/configs/a//b", "1").statusCode()).isEqualTo(400);
		assertThat(this.http.get("/api/v1/configs/a/" + name).statusCode()).isEqualTo(400);
		then(this.vr).should(never()).executeForResult(any());
		assertThat(this.http.put(this.pair + "/" + name.substring(1), "1").statusCode()).isEqualTo(201);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "null", "[]", "\"x\"", "1", "{", "{}", "{\"value\":null}", "{\"value\":1}",
			"{\"value\":true}", "{\"value\":{}}", "{\"value\":\"a\",\"comment\":5}", "{\"value\":\"a\"} x",
			"{\"value\":\"a\",\"value\":\"b\"}", "{\"value\":\"\\ud800\"}", "{\"comment\":\"a\"}", "{value:'a'}" })
	void putWhenBodyIsBadChangesNothing(String body) {
		assertProblem(this.http.putBody(this.pair + "/a", body), 400, this.pair + "/a", false);
		then(this.vr).should(never()).executeForResult(any());
	}

	@Test
	void putWhenCommentIsNullIsAccepted() {
		assertThat(this.http.putBody(this.pair + "/a", "{\"value\":\"\",\"comment\":null}").statusCode())
			.isEqualTo(201);
	}

	@ParameterizedTest
	@ValueSource(strings = { "text/plain", "application/xml", "application/x-www-form-urlencoded" })
	void putWhenContentTypeIsNotJsonReturnsUnsupportedMediaType(String contentType) {
		assertProblem(this.http.putBody(this.pair + "/a", "{\"value\":\"1\"}", "Content-Type", contentType), 415,
				this.pair + "/a", false);
	}

	@ParameterizedTest
	@ValueSource(strings = { "strong", "", "LEASE", "stale&consistency=stale", "%zz" })
	void getWhenConsistencyIsUnknownReturnsBadRequest(String consistency) throws IOException {
		String path = this.pair + "/a?consistency=" + consistency;
		try (Socket socket = new Socket("localhost", this.port)) {
			socket.getOutputStream()
				.write("GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".formatted(path)
					.getBytes(StandardCharsets.US_ASCII));
			String rawResponse = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			assertThat(rawResponse).startsWith("HTTP/1.1 400").contains("application/problem+json");
		}
	}

	@Test
	void getWhenCausalWithoutTokenReturnsBadRequest() {
		HttpResponse<String> response = this.http.get(this.pair + "/a?consistency=causal");
		assertProblem(response, 400, this.pair + "/a", false);
		assertThat(Http.json(response).get("detail").stringValue()).contains("VR-Token");
	}

	@Test
	void getWhenTokenIsInvalidReturnsBadRequestWithoutEchoingIt() {
		HttpResponse<String> response = this.http.get(this.pair + "?consistency=causal", "VR-Token", "nonsense");
		assertProblem(response, 400, this.pair, false);
		assertThat(Http.header(response, "VR-Token")).isNotEqualTo("nonsense");
	}

	@Test
	void errorEchoesCallerToken() {
		HttpResponse<String> response = this.http.put(this.pair + "/%FF", "1", "VR-Token", "token-5");
		assertThat(Http.header(response, "VR-Token")).isEqualTo("token-5");
	}

	@Test
	void getWhenKeyIsUnknownReturnsProblem() {
		assertProblem(this.http.get(this.pair + "/a"), 404, this.pair + "/a", false);
		assertProblem(this.http.delete(this.pair + "/a"), 404, this.pair + "/a", false);
	}

	@Test
	void putWhenPreconditionFailsReturnsProblem() {
		assertProblem(this.http.put(this.pair + "/a", "1", "If-Match", "\"r1\""), 412, this.pair + "/a", false);
	}

	@ParameterizedTest
	@CsvSource({ "GET,/api/v1/nothing,404", "GET,/api,404", "GET,/nothing,404", "PUT,/api/v1/configs/a/b/c/d,404",
			"POST,/api/v1/configs/a/b/c,405", "PATCH,/api/v1/configs/a/b/c,405", "PUT,/api/v1/configs/a/b,405",
			"DELETE,/config-server/a/b,405" })
	void requestWhenPathOrMethodIsUnknownReturnsProblem(String method, String path, int status) {
		HttpResponse<String> response = this.http.send(method, path, "{}");
		assertThat(response.statusCode()).isEqualTo(status);
		assertProblemBody(response, status, path, false);
	}

	@Test
	void getWhenNoMediaTypeIsAcceptableReturnsProblem() {
		assertProblem(this.http.get(this.pair, "Accept", "application/xml"), 406, this.pair, false);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 8, 40 })
	void putWhenBodyIsTooLargeReturnsContentTooLarge(int megabytes) {
		String value = "x".repeat(megabytes * 1024 * 1024 + 1);
		HttpResponse<String> response = this.http.put(this.pair + "/a", value);
		assertProblem(response, 413, this.pair + "/a", false);
	}

	@Test
	void putWhenChunkedBodyIsTooLargeReturnsContentTooLarge() throws IOException {
		try (Socket socket = new Socket("localhost", this.port)) {
			OutputStream out = socket.getOutputStream();
			out.write(("PUT " + this.pair + "/a HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
					+ "Transfer-Encoding: chunked\r\nConnection: close\r\n\r\n")
				.getBytes(StandardCharsets.US_ASCII));
			byte[] chunk = ("100000\r\n" + " ".repeat(0x100000) + "\r\n").getBytes(StandardCharsets.US_ASCII);
			for (int i = 0; i < 8; i++) {
				out.write(chunk);
			}
			out.write("0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
			String rawResponse = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			assertThat(rawResponse).startsWith("HTTP/1.1 413").contains("application/problem+json");
		}
		then(this.vr).should(never()).executeForResult(any());
	}

	@Test
	void errorWhenBusyIsRetryable() {
		willThrow(new CommandRejectedException("The group is busy", true)).given(this.vr).executeForResult(any());
		HttpResponse<String> response = this.http.put(this.pair + "/a", "1");
		assertProblem(response, 429, this.pair + "/a", true);
		assertThat(Http.json(response).get("detail").stringValue()).isEqualTo("The group is busy");
	}

	@ParameterizedTest
	@CsvSource({ "UNKNOWN_COMMAND, 503, true", "STATE_FULL, 507, false", "OTHER, 500, false" })
	void errorWhenGroupCannotExecuteCommandIsServerError(CommandRejectedException.Reason reason, int status,
			boolean retryable) {
		willThrow(new CommandRejectedException("The replica has no handler for it", reason)).given(this.vr)
			.executeForResult(any());
		HttpResponse<String> response = this.http.put(this.pair + "/a", "1");
		assertProblem(response, status, this.pair + "/a", retryable);
		assertThat(Http.json(response).get("detail").stringValue()).startsWith("The replica has no handler for it");
	}

	@Test
	void errorWhenUnavailableHasRetryAfter() {
		willThrow(new ReplicaUnavailableException("No primary is known")).given(this.vr).executeForResult(any());
		HttpResponse<String> response = this.http.put(this.pair + "/a", "1");
		assertProblem(response, 503, this.pair + "/a", true);
		assertThat(Http.header(response, "Retry-After")).isEqualTo("1");
		willThrow(new ReplicaUnavailableException("No primary is known")).given(this.vr).queryForResult(any(), any());
		assertProblem(this.http.get(this.pair + "/a"), 503, this.pair + "/a", true);
		assertProblem(this.http.get("/config-server/a/b"), 503, "/config-server/a/b", true);
	}

	@Test
	void errorWhenOutcomeIsUnknownIsNotRetryable() {
		willThrow(new CommandOutcomeUnknownException("No answer within 5 s")).given(this.vr).executeForResult(any());
		HttpResponse<String> response = this.http.delete(this.pair + "/a");
		assertProblem(response, 504, this.pair + "/a", false);
		assertThat(Http.json(response).get("detail").stringValue()).contains("No answer within 5 s",
				"The outcome of the write is unknown");
	}

	@Test
	void errorWhenHandlerFails() {
		willThrow(new CommandFailedException("illegal-argument", "No")).given(this.vr).executeForResult(any());
		assertProblem(this.http.put(this.pair + "/a", "1"), 500, this.pair + "/a", false);
	}

	@Test
	void errorWhenChangesExceedTheHeap() {
		willThrow(new CommandFailedException("changes-too-large", "No")).given(this.vr).executeForResult(any());
		assertProblem(this.http.put(this.pair + "/a", "1"), 413, this.pair + "/a", false);
	}

	@Test
	void errorWhenUnexpectedDoesNotShowInternals() {
		willThrow(new IllegalStateException("secret")).given(this.vr).executeForResult(any());
		HttpResponse<String> response = this.http.put(this.pair + "/a", "1");
		assertProblem(response, 500, this.pair + "/a", false);
		assertThat(response.body()).doesNotContain("secret");
	}

	private void assertProblem(HttpResponse<String> response, int status, String path, boolean retryable) {
		assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
		assertProblemBody(response, status, path, retryable);
		assertThat(Http.header(response, "VR-Member")).isEqualTo("0");
		assertThat(Http.header(response, "VR-View")).isEqualTo("0");
		assertThat(Http.header(response, "VR-Epoch")).isEqualTo("0");
	}

	private void assertProblemBody(HttpResponse<String> response, int status, String path, boolean retryable) {
		assertThat(Http.header(response, "Content-Type")).startsWith("application/problem+json");
		JsonNode problem = Http.json(response);
		assertThat(problem.propertyNames()).containsExactlyInAnyOrder("type", "title", "status", "detail", "instance",
				"retryable");
		assertThat(problem.get("status").intValue()).isEqualTo(status);
		assertThat(problem.get("instance").stringValue()).isEqualTo(path);
		assertThat(problem.get("detail").stringValue()).isNotBlank();
		assertThat(problem.get("title").stringValue()).isNotBlank();
		assertThat(problem.get("retryable").booleanValue()).isEqualTo(retryable);
	}

}
