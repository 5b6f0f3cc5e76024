package dev.viewstamped.embedded;

import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.embedded.EmbeddedVrClusterTests.CounterApplication;
import dev.viewstamped.embedded.EmbeddedVrClusterTests.ReadAll;
import dev.viewstamped.embedded.EmbeddedVrClusterTests.Write;
import dev.viewstamped.internal.boot.web.TomcatLimits;
import dev.viewstamped.internal.transport.tomcat.GracefulProtocol;
import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import dev.viewstamped.internal.transport.websocket.SocketTakeover;
import dev.viewstamped.internal.web.ConnectionDrain;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.coyote.http2.Http2Protocol;
import org.apache.tomcat.util.threads.VirtualThreadExecutor;
import org.assertj.core.api.AbstractObjectAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the {@code vr.transport.customize-tomcat} property in a running group.
 */
@Tag("slow")
@Tag("thorough")
class TomcatCustomizationTests {

	@Test
	void tomcatIsCustomizedByDefault() {
		try (ConfigurableApplicationContext replica = startSingleReplica()) {
			assertThat(connector(replica).getProtocolHandler()).isInstanceOf(GracefulProtocol.class);
			assertTakeover(replica).isInstanceOf(TomcatSocketTakeover.class);
			assertThat(portAfterDrain(replica)).isEqualTo(-1);
		}
	}

	@Test
	void connectionsAndVirtualThreadsFitTheHeap() throws InterruptedException {
		Connector connector = new Connector();
		Http11NioProtocol protocol = (Http11NioProtocol) connector.getProtocolHandler();
		protocol.setExecutor(new VirtualThreadExecutor("request-"));
		new TomcatLimits(20 << 20, true).customize(connector);
		assertThat(protocol.getMaxConnections()).isEqualTo(1024);
		assertThat(protocol.getMaxConnections() + protocol.getAcceptCount()).isEqualTo(8192 + 100);

		Semaphore started = new Semaphore(0);
		Semaphore ended = new Semaphore(0);
		IntStream.range(0, 300).forEach((_) -> protocol.getExecutor().execute(() -> {
			started.release();
			ended.acquireUninterruptibly();
		}));
		started.acquire(200);
		assertThat(started.tryAcquire(100, TimeUnit.MILLISECONDS)).isFalse();
		ended.release(300);
		started.acquire(100);
	}

	@ParameterizedTest
	@CsvSource({ "true, false, 74", "false, true, 54", "true, true, 94" })
	void limitFitsTheConnector(boolean tls, boolean http2, int measuredKilobytes) {
		Connector connector = new Connector();
		Http11NioProtocol protocol = (Http11NioProtocol) connector.getProtocolHandler();
		protocol.setSSLEnabled(tls);
		if (http2) {
			connector.addUpgradeProtocol(new Http2Protocol());
		}
		new TomcatLimits(20 << 20, true).customize(connector);
		assertThat(protocol.getMaxConnections() * measuredKilobytes).isBetween(18 << 10, 20 << 10);
	}

	@Test
	void applicationKeepsItsOwnLimitOfConnections() {
		try (ConfigurableApplicationContext replica = startSingleReplica("server.tomcat.max-connections=900000",
				"spring.threads.virtual.enabled=true")) {
			Http11NioProtocol protocol = (Http11NioProtocol) connector(replica).getProtocolHandler();
			assertThat(protocol.getMaxConnections()).isEqualTo(900_000);
			assertThat(protocol.getExecutor().getClass().getName()).contains("TomcatLimits");
		}
	}

	@Test
	void groupWorksWithAnUnchangedTomcat() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(CounterApplication.class)

			.property("vr.transport.customize-tomcat", false)
			.build()) {
			cluster.start();
			for (int memberId = 0; memberId < cluster.size(); memberId++) {
				ApplicationContext replica = cluster.replica(memberId);
				VrOperations operations = replica.getBean(VrOperations.class);
				operations.execute(new Write("key-" + memberId));
				assertThat(operations.query(new ReadAll(), ReadOptions.linearizable())).hasSize(memberId + 1);
				assertThat(connector(replica).getProtocolHandler()).isExactlyInstanceOf(Http11NioProtocol.class);
				assertTakeover(replica).isSameAs(SocketTakeover.NONE);
			}

		}
	}

	@Test
	void drainLeavesThePortOfAnUnchangedTomcatOpen() {
		try (ConfigurableApplicationContext replica = startSingleReplica("vr.transport.customize-tomcat=false")) {
			assertThat(portAfterDrain(replica)).isPositive();
		}
	}

	/**
	 * Start a replica with a graceful shutdown, which an embedded cluster disables.
	 */
	private static ConfigurableApplicationContext startSingleReplica(String... properties) {
		return new SpringApplicationBuilder(CounterApplication.class).properties("server.port=0")
			.properties(properties)
			.run();
	}

	private static AbstractObjectAssert<?, ?> assertTakeover(ApplicationContext replica) {
		Object filter = replica.getBean("vrTransportFilter", FilterRegistrationBean.class).getFilter();
		return assertThat(filter).extracting("handshakes.requestUpgradeStrategy.takeover");
	}

	/**
	 * Drain the HTTP connections, and return the port, or -1 if it is closed.
	 */
	private static int portAfterDrain(ApplicationContext replica) {
		replica.getBean(ConnectionDrain.class).finish();
		return connector(replica).getLocalPort();
	}

	private static Connector connector(ApplicationContext replica) {
		TomcatWebServer server = (TomcatWebServer) ((WebServerApplicationContext) replica).getWebServer();
		return Objects.requireNonNull(server).getTomcat().getConnector();
	}

}
