package dev.viewstamped.internal.transport;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.tomcat.GracefulProtocol;
import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import org.apache.coyote.AbstractProtocol;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.HandshakeHandler;
import org.springframework.web.socket.server.RequestUpgradeStrategy;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;
import org.springframework.web.socket.server.support.WebSocketHttpRequestHandler;

/**
 * A replica transport with its own web server.
 */
class TransportNode implements AutoCloseable {

	static final UUID GROUP_ID = new UUID(7, 7);

	final Queue<PeerMessage> peerMessages = new ConcurrentLinkedQueue<>();

	final Queue<Map.Entry<Long, ClientMessage>> clientMessages = new ConcurrentLinkedQueue<>();

	final Queue<Long> closedClients = new ConcurrentLinkedQueue<>();

	final Queue<Integer> gone = new ConcurrentLinkedQueue<>();

	final Queue<Member> unknownPeers = new ConcurrentLinkedQueue<>();

	final Queue<Member> peerAddresses = new ConcurrentLinkedQueue<>();

	final Queue<String> superseded = new ConcurrentLinkedQueue<>();

	volatile Runnable onPeerMessage = () -> {
	};

	/** The action to run for each request to the application endpoint. */
	volatile Runnable onRequest = () -> {
	};

	final ReplicaTransport transport;

	final int port;

	private final HandshakeHandler handshakes;

	private volatile int memberId;

	private final AtomicLong aheadNanos = new AtomicLong();

	private final ConfigurableApplicationContext server;

	/**
	 * Start a web server on a random port.
	 * @param settings the transport settings
	 * @param addresses the member addresses
	 * @param properties additional web server properties
	 */
	TransportNode(TransportSettings settings, MemberAddresses addresses, String... properties) {
		this(settings, addresses, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()), properties);
	}

	/**
	 * Start a web server on a random port.
	 * @param settings the transport settings
	 * @param addresses the member addresses
	 * @param upgrades the WebSocket upgrade strategy
	 * @param properties additional web server properties
	 */
	TransportNode(TransportSettings settings, MemberAddresses addresses, RequestUpgradeStrategy upgrades,
			String... properties) {
		this(settings, ProtocolRange.SUPPORTED, addresses, upgrades, properties);
	}

	/**
	 * Start a web server on a random port.
	 * @param settings the transport settings
	 * @param protocols the supported protocol versions
	 * @param addresses the member addresses
	 * @param upgrades the WebSocket upgrade strategy
	 * @param properties additional web server properties
	 */
	TransportNode(TransportSettings settings, ProtocolRange protocols, MemberAddresses addresses,
			RequestUpgradeStrategy upgrades, String... properties) {
		this.memberId = settings.memberId();
		this.handshakes = new DefaultHandshakeHandler(upgrades);
		this.transport = new ReplicaTransport(settings, protocols, addresses, new Recorder(), SocketLoop.SELECTOR,
				new SecureRandom(), () -> System.nanoTime() + this.aheadNanos.get(), new GroupThreads());
		this.server = new SpringApplicationBuilder(Server.class).web(WebApplicationType.SERVLET)
			.properties("server.port=0", "spring.main.banner-mode=off", "spring.main.log-startup-info=false",
					"spring.jmx.enabled=false")
			.properties(properties)
			.initializers((GenericApplicationContext context) -> context.registerBean("vr",
					SimpleUrlHandlerMapping.class, this::mapping))
			.run();
		this.port = Objects.requireNonNull(((ServletWebServerApplicationContext) this.server).getWebServer()).getPort();
	}

	static TransportSettings settings(int memberId, int members) {
		return settings("test", memberId, members, "a secret");
	}

	static TransportSettings settings(String group, int memberId, int members, @Nullable String secret) {
		return new TransportSettings(group, memberId, UUID.randomUUID(), members, new SharedSecret(secret),
				new SharedSecret(secret), null, 1 << 20, 1 << 22, Duration.ofSeconds(2));
	}

	static PeerMessage message(int from, long number) {
		return new PrepareOk(new Header(GROUP_ID, 0, 0, from, 1), number);
	}

	/**
	 * Advance the transport's clock.
	 */
	void advance(Duration time) {
		this.aheadNanos.addAndGet(time.toNanos());
	}

	void become(int memberId) {
		this.memberId = memberId;
		this.transport.assumeIdentity(memberId, member(memberId).address(), UUID.randomUUID());
	}

	/**
	 * Return this node as its peers see it.
	 * @return a member with this node's port
	 */
	Member member() {
		return member(this.memberId);
	}

	Member member(int memberId) {
		return new Member(memberId, "localhost:" + this.port);
	}

	void send(int to, long number) {
		this.transport.send(to, message(this.memberId, number));
		this.transport.flush();
	}

	boolean hasReceived(int from, long number) {
		return this.peerMessages.contains(message(from, number));
	}

	/**
	 * Close the transport and then the web server, in the same order as an application.
	 */
	@Override
	public void close() {
		this.transport.close();
		this.server.close();
	}

	private SimpleUrlHandlerMapping mapping() {
		return new SimpleUrlHandlerMapping(Map.of("/vr/peer", endpoint(this.transport.peerHandler()), "/vr/client",
				endpoint(this.transport.clientHandler()), "/application",
				(HttpRequestHandler) (request, response) -> this.onRequest.run()), -1);
	}

	private WebSocketHttpRequestHandler endpoint(WebSocketHandler handler) {
		return new WebSocketHttpRequestHandler(handler, this.handshakes);
	}

	/**
	 * Return the number of idle connections that the web server is tracking.
	 */
	int waitingConnections() {
		return protocol().getWaitingProcessorCount();
	}

	/**
	 * Stop accepting connections but continue to serve existing ones.
	 */
	void closePort() {
		protocol().closeServerSocketGraceful();
	}

	private AbstractProtocol<?> protocol() {
		TomcatWebServer web = (TomcatWebServer) Objects
			.requireNonNull(((ServletWebServerApplicationContext) this.server).getWebServer());
		return (AbstractProtocol<?>) web.getTomcat().getConnector().getProtocolHandler();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ TomcatServletWebServerAutoConfiguration.class,
			DispatcherServletAutoConfiguration.class })
	static class Server {

		@Bean
		static WebServerFactoryCustomizer<TomcatServletWebServerFactory> protocol() {
			return (factory) -> factory.setProtocol(GracefulProtocol.class.getName());
		}

	}

	private final class Recorder implements TransportListener {

		@Override
		public boolean onPeerMessage(PeerMessage message) {
			TransportNode.this.onPeerMessage.run();
			return TransportNode.this.peerMessages.add(message);
		}

		@Override
		public boolean onClientMessage(long connection, ClientMessage message) {
			return TransportNode.this.clientMessages.add(Map.entry(connection, message));
		}

		@Override
		public void onClientClosed(long connection) {
			TransportNode.this.closedClients.add(connection);
		}

		@Override
		public void onPeerGone(int memberId) {
			TransportNode.this.gone.add(memberId);
		}

		@Override
		public void onUnknownPeer(Member unknownPeer) {
			TransportNode.this.unknownPeers.add(unknownPeer);
		}

		@Override
		public void onPeerAddress(Member peer) {
			TransportNode.this.peerAddresses.add(peer);
		}

		@Override
		public void onSuperseded(String reason) {
			TransportNode.this.superseded.add(reason);
		}

	}

}
