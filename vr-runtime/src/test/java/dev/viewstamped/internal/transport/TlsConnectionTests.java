package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicIntegerArray;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class TlsConnectionTests {

	@TempDir
	private static Path directory;

	private final AtomicIntegerArray ports = new AtomicIntegerArray(2);

	private final List<AutoCloseable> resources = new ArrayList<>();

	private String serverStore = "server";

	@BeforeAll
	static void createKeyStores() throws Exception {
		for (String name : List.of("server", "untrusted")) {
			KeyStores.create(name, store(name));
		}
	}

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void messagesGoBothWaysThroughTls() throws Exception {
		TransportNode first = node(0, "localhost", context("server"));
		TransportNode second = node(1, "localhost", context("server"));
		eventually().until(() -> first.transport.connections().get(0).connected()
				&& second.transport.connections().get(0).connected());
		for (int i = 0; i < 1000; i++) {
			first.send(1, i);
			second.send(0, i);
		}
		eventually().until(() -> second.hasReceived(0, 999) && first.hasReceived(1, 999));
		assertThat(first.peerMessages).hasSize(1000);
		assertThat(second.peerMessages).hasSize(1000);
	}

	@Test
	void connectionClosesInBothDirectionsWhenProcessStops() throws Exception {
		TransportNode first = node(0, "localhost", context("server"));
		TransportNode second = node(1, "localhost", context("server"));
		eventually().until(() -> first.transport.connections().get(0).connected()
				&& second.transport.connections().get(0).connected());
		second.close();
		this.resources.remove(second);
		eventually().until(() -> !first.transport.connections().get(0).connected());
		eventually().until(() -> first.gone.contains(1));
	}

	@Test
	@Tag("thorough")
	void certificateForAnotherHostIsRefused() throws Exception {
		node(0, "127.0.0.1", context("server"));
		TransportNode second = node(1, "127.0.0.1", context("server"));
		eventually().untilAsserted(
				() -> assertThat(second.transport.connections().get(0).problem()).contains("TLS failed", "127.0.0.1"));
	}

	@Test
	void untrustedCertificateIsRefused() throws Exception {
		node(0, "localhost", context("untrusted"));
		TransportNode second = node(1, "localhost", context("untrusted"));
		eventually()
			.untilAsserted(() -> assertThat(second.transport.connections().get(0).problem()).contains("TLS failed"));
		assertThat(second.transport.connections().get(0).connected()).isFalse();
	}

	@Test
	void expiredCertificateIsNamedAsSuch() throws Exception {
		// A certificate that is trusted directly is not checked for its dates
		Files.copy(store("server"), store("expired"));
		KeyStores.create("expired", store("expired"), "-signer", "server", "-startdate", "-10d", "-validity", "5");
		this.serverStore = "expired";
		node(0, "localhost", context("server"));
		TransportNode second = node(1, "localhost", context("server"));
		eventually().untilAsserted(() -> assertThat(second.transport.connections().get(0).problem())
			.contains("its certificate has expired", "Renew")
			.doesNotContain("must trust"));
	}

	@Test
	void certificateIsCheckedWithoutABundleToo() {
		node(0, "localhost", null);
		TransportNode second = node(1, "localhost", null);
		eventually()
			.untilAsserted(() -> assertThat(second.transport.connections().get(0).problem()).contains("TLS failed"));
	}

	private TransportNode node(int memberId, String host, @Nullable SSLContext trusted) {
		TransportSettings settings = new TransportSettings("test", memberId, UUID.randomUUID(), 2,
				new SharedSecret("a secret"), new SharedSecret("a secret"),
				(trusted != null) ? trusted::createSSLEngine : null, 1 << 20, 1 << 22, Duration.ofSeconds(2));
		TransportNode node = new TransportNode(settings,
				() -> List.of(address(host, this.ports.get(0)), address(host, this.ports.get(1))),
				"server.ssl.key-store=" + store(this.serverStore),
				"server.ssl.key-store-password=" + KeyStores.PASSWORD, "server.ssl.key-store-type=PKCS12",
				"server.ssl.key-alias=" + this.serverStore);
		this.resources.add(node);
		this.ports.set(memberId, node.port);
		node.transport.start();
		return node;
	}

	private static URI address(String host, int port) {
		return URI.create("wss://" + host + ":" + port + "/vr");
	}

	private static SSLContext context(String trusted) throws GeneralSecurityException, IOException {
		KeyStore trust = KeyStore.getInstance(store(trusted).toFile(), KeyStores.PASSWORD.toCharArray());
		TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		managers.init(trust);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(null, managers.getTrustManagers(), null);
		return context;
	}

	private static Path store(String name) {
		return directory.resolve(name + ".p12");
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30));
	}

}
