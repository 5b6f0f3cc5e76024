package dev.viewstamped.embedded;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

import dev.viewstamped.internal.transport.KeyStores;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests a replica that listens on {@code vr.transport.port}.
 */
@Tag("thorough")
class OwnPortTests {

	private static final String UPGRADE = "GET /vr/peer HTTP/1.1\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: a\r\n";

	@Test
	void memberRejoinsOverMutualTlsDespiteIdleConnections(@TempDir Path folder) throws Exception {
		Path keys = folder.resolve("keys.p12");
		KeyStores.create("vr", keys);
		String bundle = "spring.ssl.bundle.jks.vr.";
		List<Socket> idle = new ArrayList<>();
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.properties(Map.of("vr.transport.port", 0, "vr.transport.ssl-bundle", "vr", "server.ssl.enabled", false,
					"server.ssl.client-auth", "need", bundle + "keystore.location", keys.toString(),
					bundle + "keystore.password", KeyStores.PASSWORD, bundle + "truststore.location", keys.toString(),
					bundle + "truststore.password", KeyStores.PASSWORD))
			.build()) {
			cluster.start();
			cluster.kill(2);
			for (int i = 0; i < 1000; i++) {
				idle.add(new Socket("localhost", port(cluster.replica(i % 2))));
			}
			cluster.restart(2);
			cluster.awaitReady();
			int port = port(cluster.replica(0));
			assertThat(send(port, UPGRADE)).contains("400", "requires TLS");
			HttpClient trusted = HttpClient.newBuilder()
				.sslContext(cluster.replica(0).getBean(SslBundles.class).getBundle("vr").createSslContext())
				.build();
			assertThat(get(trusted, "https://localhost:" + port + "/vr/readiness").body()).contains("UP");
			assertThat(get(trusted, cluster.baseUrl(0) + "/vr/peer").statusCode()).isEqualTo(404);
			assertThat(send(URI.create(cluster.baseUrl(0)).getPort(),
					"GET /vr/probe HTTP/1.1\r\nHost: a\r\nVR-Probe: a\r\n"))
				.contains("421", "VR-Transport");
		}
		finally {
			for (Socket socket : idle) {
				socket.close();
			}
		}
	}

	@Test
	@SuppressWarnings("try")
	void outgoingConnectionHasTheOptionsOfItsBundle(@TempDir Path folder) throws Exception {
		Path keys = folder.resolve("keys.p12");
		KeyStores.create("vr", keys);
		SSLContext permissive = SslBundle
			.of(SslStoreBundle.of(KeyStore.getInstance(keys.toFile(), KeyStores.PASSWORD.toCharArray()),
					KeyStores.PASSWORD, null))
			.createSslContext();
		String bundle = "--spring.ssl.bundle.jks.vr.";
		try (ServerSocket server = permissive.getServerSocketFactory().createServerSocket(0);
				ConfigurableApplicationContext client = worker("--vr.mode=client",
						"--vr.members=localhost:" + server.getLocalPort(), "--vr.transport.ssl-bundle=vr",
						bundle + "truststore.location=" + keys, bundle + "truststore.password=" + KeyStores.PASSWORD,
						bundle + "options.enabled-protocols=TLSv1.2",
						bundle + "options.ciphers=TLS_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")) {
			SSLSession session = Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
				try (SSLSocket socket = (SSLSocket) server.accept()) {
					return socket.getSession();
				}
			}, (it) -> !it.getProtocol().equals("NONE"));
			assertThat(session.getProtocol()).isEqualTo("TLSv1.2");
			assertThat(session.getCipherSuite()).endsWith("AES_128_GCM_SHA256");
		}
	}

	@Test
	void portWithoutASecretHasNoEndpointForMembersOrClients() throws IOException {
		int port;
		try (ConfigurableApplicationContext worker = worker("--vr.transport.port=0")) {
			port = port(worker);
			assertThat(send(port, UPGRADE)).startsWith("HTTP/1.1 404");
			assertThat(send(port, "POST /vr/operator/backup HTTP/1.1\r\n")).contains("403", "VR-Secret");
			assertThat(send(port, "GET /vr/client HTTP/1.1\r\n")).startsWith("HTTP/1.1 404");
			assertThat(send(port, "GET /actuator HTTP/1.1\r\n")).startsWith("HTTP/1.1 404");
		}
		assertThatIOException().isThrownBy(() -> send(port, UPGRADE));
	}

	@Test
	void workerWithoutPeersOpensNoPort() {
		try (ConfigurableApplicationContext worker = worker()) {
			assertThat(worker.getEnvironment().containsProperty("local.vr.port")).isFalse();
		}
	}

	@Test
	void portInUseFailsTheStart() throws IOException {
		try (ServerSocket taken = new ServerSocket(0)) {
			assertThatException().isThrownBy(() -> worker("--vr.transport.port=" + taken.getLocalPort()))
				.withStackTraceContaining("The replica cannot listen on port " + taken.getLocalPort());
		}
	}

	private static ConfigurableApplicationContext worker(String... arguments) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE).run(arguments);
	}

	private static int port(ConfigurableApplicationContext replica) {
		return replica.getEnvironment().getRequiredProperty("local.vr.port", Integer.class);
	}

	private static HttpResponse<String> get(HttpClient client, String url) throws Exception {
		return client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
	}

	private static String send(int port, String head) throws IOException {
		try (Socket socket = new Socket("localhost", port)) {
			socket.getOutputStream().write((head + "Connection: close\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
