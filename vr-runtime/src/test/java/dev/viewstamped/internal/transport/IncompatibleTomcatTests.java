package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import dev.viewstamped.internal.transport.tomcat.TomcatUpgrade;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpUpgradeHandler;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.socket.WebSocketExtension;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.RequestUpgradeStrategy;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TomcatSocketTakeover} with an incompatible Tomcat version.
 */
@ExtendWith(OutputCaptureExtension.class)
class IncompatibleTomcatTests {

	private static final String GIVEN_UP = "Cannot take over sockets from this Tomcat";

	private final List<TransportNode> nodes = new ArrayList<>();

	private final Ports ports = new Ports(3);

	@AfterEach
	void closeAll() {
		this.nodes.forEach(TransportNode::close);
	}

	@Test
	@Tag("slow")
	void classThatTomcatDoesNotHaveLeadsToItsWebSockets(CapturedOutput output) {
		assertLinked(new ChangedTomcat());
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> output.toString().contains(GIVEN_UP));
		assertThat(output.toString().split(GIVEN_UP)).hasSize(2);
		assertThat(output).contains("NoClassDefFoundError: planted");
	}

	/**
	 * Assert that two members can connect to the member with the incompatible Tomcat.
	 */
	private void assertLinked(RequestUpgradeStrategy upgrades) {
		TransportNode changed = start(0, upgrades);
		start(1, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		start(2, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		// A starting application resets the log levels, so connect only afterwards
		this.nodes.forEach((node) -> node.transport.start());
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> changed.transport.connections().stream().filter(ConnectionReport::connected).count() == 2);
	}

	private TransportNode start(int memberId, RequestUpgradeStrategy upgrades) {
		TransportNode node = new TransportNode(TransportNode.settings(memberId, 3), this.ports, upgrades,
				"logging.level." + TomcatSocketTakeover.class.getName() + "=info");
		this.nodes.add(node);
		this.ports.set(memberId, node.port);
		return node;
	}

	/**
	 * Simulates a Tomcat that lacks a class or method needed to take over a connection.
	 */
	static final class ChangedTomcat implements RequestUpgradeStrategy {

		private final RequestUpgradeStrategy delegate = new ConnectionUpgradeStrategy(new TomcatSocketTakeover());

		@Override
		public String[] getSupportedVersions() {
			return this.delegate.getSupportedVersions();
		}

		@Override
		public List<WebSocketExtension> getSupportedExtensions(ServerHttpRequest request) {
			return this.delegate.getSupportedExtensions(request);
		}

		@Override
		public void upgrade(ServerHttpRequest request, ServerHttpResponse response, @Nullable String selectedProtocol,
				List<WebSocketExtension> selectedExtensions, @Nullable Principal user, WebSocketHandler handler,
				Map<String, Object> attributes) {
			HttpServletRequest changed = new HttpServletRequestWrapper(
					((ServletServerHttpRequest) request).getServletRequest()) {
				@Override
				public <T extends HttpUpgradeHandler> T upgrade(Class<T> type) throws IOException, ServletException {
					if (type.equals(TomcatUpgrade.class)) {
						throw new NoClassDefFoundError("planted");
					}
					return super.upgrade(type);
				}
			};
			this.delegate.upgrade(new ServletServerHttpRequest(changed), response, selectedProtocol, selectedExtensions,
					user, handler, attributes);
		}

	}

}
