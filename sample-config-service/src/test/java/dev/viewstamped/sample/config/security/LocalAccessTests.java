package dev.viewstamped.sample.config.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalManagementPort;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a service without users, whose Actuator has a port of its own.
 */
@Tag("slow")
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "vr.storage.mode=memory", "management.server.port=0",
				"management.endpoint.vr.access=unrestricted" })
@EmbeddedVr
@DirtiesContext
class LocalAccessTests {

	private static final String ENTRY = "/api/v1/configs/shop/prod/";

	private static final String WEB_SOCKET = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==";

	private final int port;

	private final int managementPort;

	private final Http http;

	private final Http management;

	LocalAccessTests(@LocalServerPort int port, @LocalManagementPort int managementPort) {
		this.port = port;
		this.managementPort = managementPort;
		this.http = new Http("http://localhost:" + port);
		this.management = new Http("http://localhost:" + managementPort);
	}

	@Test
	void listensOnLoopbackOnly() throws IOException {
		List<InetAddress> external = NetworkInterface.networkInterfaces()
			.flatMap(NetworkInterface::inetAddresses)
			.filter((address) -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
			.toList();
		for (InetAddress address : external) {
			for (int each : List.of(this.port, this.managementPort)) {
				assertThatExceptionOfType(IOException.class).isThrownBy(() -> new Socket(address, each).close());
			}
		}
	}

	@Test
	void everyoneIsOperatorAndPagesSaySo() {
		JsonNode session = Http.json(this.http.get("/api/v1/session"));
		assertThat(session.propertyNames()).containsExactlyInAnyOrder("notice", "roles", "secrets");
		assertThat(session.at("/roles/operator/all").asBoolean()).isTrue();
		assertThat(Http.json(this.management.get("/vr-console/settings.json")).get("notice"))
			.isEqualTo(session.get("notice"));
		assertThat(this.http.put(ENTRY + "open", "1").statusCode()).isEqualTo(201);
	}

	@Test
	void rootDoesNotLinkToConsoleOnAnotherPort() {
		assertThat(this.http.get("/").body()).doesNotContain("href=\"vr-console/\"")
			.contains("<code>/vr-console/</code> on the Actuator's port");
	}

	@Test
	void foreignHostIsRefused() throws IOException {
		Map<String, Integer> ports = Map.of("/api/v1/configs", this.port, "/api/v1/watch", this.port, "/v3/api-docs",
				this.port, "/actuator/vr", this.managementPort, "/vr-console/", this.managementPort);
		for (Map.Entry<String, Integer> path : ports.entrySet()) {
			for (String host : List.of("example.com", "localhost.example.com:80", "127.0.0.1.example.com")) {
				assertThat(status(path.getValue(), path.getKey(), "Host: " + host)).as(path + " " + host)
					.isEqualTo(403);
			}
		}
		assertThat(status(this.port, "/api/v1/configs", "Host: example.com\r\nUpgrade: websocket")).isEqualTo(403);
		for (String host : List.of("localhost", "LOCALHOST:80", "127.0.0.1:80", "[::1]:80")) {
			assertThat(status(this.managementPort, "/actuator/vr", "Host: " + host)).as(host).isEqualTo(200);
		}
	}

	@ParameterizedTest
	@CsvSource({ "Origin, http://example.com", "Origin, http://localhost:1", "Origin, null",
			"Sec-Fetch-Site, cross-site", "Sec-Fetch-Site, same-site" })
	void crossSiteWriteIsRefused(String header, String value) {
		HttpResponse<String> response = this.http.put(ENTRY + "forged", "1", header, value);
		assertThat(response.statusCode()).isEqualTo(403);
		assertThat(Http.json(response).get("detail").asString()).contains("another origin");
		assertThat(this.http.get(ENTRY + "forged").statusCode()).isEqualTo(404);
		assertThat(this.management.send("POST", "/actuator/vr/backup", null, header, value).statusCode())
			.isEqualTo(403);
	}

	@Test
	void sameOriginWriteIsAllowed() {
		assertThat(this.http.put(ENTRY + "own", "1", "Origin", "http://localhost:" + this.port).statusCode())
			.isEqualTo(201);
	}

	@ParameterizedTest
	@ValueSource(strings = { "/vr/peer", "/vr/client" })
	void transportIsOpenToProcessesButNotToPages(String path) throws IOException {
		assertThat(status(this.port, path, "Host: an-alias", WEB_SOCKET)).isEqualTo(101);
		assertThat(status(this.port, path, "Host: localhost", WEB_SOCKET, "Origin: http://example.com")).isEqualTo(403);
	}

	@Test
	void firewallIsStrictExceptForKeys() {
		for (String key : List.of("a%2F%2Fb", "a%3Bb", "100%25", "a%5Cb", "a%2F..%2Fb", "%2E%2E")) {
			assertThat(this.http.put(ENTRY + key, "1").statusCode()).as(key).isEqualTo(201);
			HttpResponse<String> refused = this.http.get("/v3/api-docs/" + key);
			assertThat(refused.statusCode()).as(key).isEqualTo(400);
			assertThat(Http.json(refused).get("detail").asString()).contains("not allowed");
		}
	}

	@Test
	void oidcIsNotConfigured(@Autowired ApplicationContext context) {
		assertThat(context.getBeanDefinitionNames())
			.noneMatch((name) -> name.toLowerCase(Locale.ROOT).contains("oauth2"));
	}

	/**
	 * Send a request by hand, because the JDK's client does not allow these headers.
	 */
	private static int status(int port, String path, String... headers) throws IOException {
		try (Socket socket = new Socket("localhost", port)) {
			socket.getOutputStream()
				.write(("GET " + path + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\n\r\n")
					.getBytes(StandardCharsets.US_ASCII));
			return Integer
				.parseInt(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII).split(" ")[1]);
		}
	}

}
