package dev.viewstamped.autoconfigure;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import dev.viewstamped.autoconfigure.VrProperties.Transport;
import dev.viewstamped.internal.boot.actuate.LocalOperations;
import dev.viewstamped.internal.boot.config.OnReplicaCondition;
import dev.viewstamped.internal.boot.config.SecretCheck;
import dev.viewstamped.internal.boot.config.TransportPath;
import dev.viewstamped.internal.boot.web.CurlCommands;
import dev.viewstamped.internal.boot.web.LocalConnections;
import dev.viewstamped.internal.boot.web.OperatorFilter;
import dev.viewstamped.internal.boot.web.OperatorSecret;
import dev.viewstamped.internal.boot.web.TransportFilter;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.transport.ConnectionUpgradeStrategy;
import dev.viewstamped.internal.transport.Probes;
import dev.viewstamped.internal.transport.tomcat.GracefulProtocol;
import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import dev.viewstamped.internal.transport.websocket.SocketTakeover;
import dev.viewstamped.internal.web.ConnectionDrain;
import org.apache.catalina.connector.Connector;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.coyote.ProtocolHandler;
import org.apache.coyote.http11.Http11NioProtocol;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.HandshakeHandler;
import org.springframework.web.socket.server.HandshakeInterceptor;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;
import org.springframework.web.socket.server.support.WebSocketHttpRequestHandler;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the WebSocket endpoints on which
 * a replica accepts connections from other members and from clients, and for the
 * operations of an operator on its machine.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@ConditionalOnClass({ WebSocketHandler.class, HandlerMapping.class })
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnBean(ReplicaGroup.class)
@Conditional(OnReplicaCondition.class)
public final class VrWebSocketAutoConfiguration {

	private static final Log logger = LogFactory.getLog(VrWebSocketAutoConfiguration.class);

	private static final boolean TOMCAT_PRESENT = ClassUtils.isPresent(
			"org.springframework.boot.tomcat.TomcatWebServer", VrWebSocketAutoConfiguration.class.getClassLoader());

	/**
	 * The web server creates its filters before the other beans, which is too early for
	 * the group. It opens its port after them.
	 */
	@Bean
	FilterRegistrationBean<TransportFilter> vrTransportFilter(ObjectProvider<TransportFilter.Endpoints> endpoints,
			VrProperties properties, Environment environment) {
		FilterRegistrationBean<TransportFilter> registration = new FilterRegistrationBean<>(
				new TransportFilter(endpoints::getObject));
		registration.addUrlPatterns(TransportPath.of(environment, properties.transport()).withinContext() + "/*");
		// Adding the starter alone must not open a way around the application's security
		boolean expectsNoPeer = SecretCheck.isLocalOnly(properties.transport()) && properties.members().isEmpty()
				&& properties.join().isEmpty() && properties.memberId() == null;
		registration.setOrder(expectsNoPeer ? Ordered.LOWEST_PRECEDENCE : Ordered.HIGHEST_PRECEDENCE);
		return registration;
	}

	@Bean
	TransportFilter.Endpoints vrTransportEndpoints(VrProperties properties, ReplicaGroup group,
			Environment environment) {
		ReplicaRuntime runtime = group.replica();
		Transport transport = properties.transport();
		if (transport.secret() == null) {
			logger.warn("'vr.transport.secret' is not set: "
					+ (transport.trustedNetwork() ? "anyone who can reach this application's port"
							: "any process on this machine")
					+ " can read and change all data of this group and impersonate its members");
		}
		List<HandshakeInterceptor> interceptors = SecretCheck.isLocalOnly(transport) ? List.of(new LocalConnections())
				: List.of();
		SocketTakeover takeover = transport.customizeTomcat() ? new TomcatSocketTakeover() : SocketTakeover.NONE;
		HandshakeHandler handshakes = new DefaultHandshakeHandler(new ConnectionUpgradeStrategy(takeover));
		String path = TransportPath.of(environment, transport).withinContext();
		return new TransportFilter.Endpoints(
				Map.of(path + "/peer", endpoint(runtime.transport().peerHandler(), handshakes, interceptors),
						path + "/client", endpoint(runtime.transport().clientHandler(), handshakes, interceptors),
						path + Probes.PATH, TransportFilter.probeEndpoint(runtime)));
	}

	@Bean
	@ConditionalOnProperty(name = "server.shutdown", havingValue = "graceful", matchIfMissing = true)
	ConnectionDrain vrConnectionDrain(VrProperties properties, ApplicationContext context) {
		boolean closesPort = TOMCAT_PRESENT && properties.transport().customizeTomcat();
		return new ConnectionDrain(closesPort ? () -> TomcatConfiguration.closePort(context) : () -> {
		});
	}

	private static WebSocketHttpRequestHandler endpoint(WebSocketHandler handler, HandshakeHandler handshakes,
			List<HandshakeInterceptor> interceptors) {
		WebSocketHttpRequestHandler endpoint = new WebSocketHttpRequestHandler(handler, handshakes);
		endpoint.setHandshakeInterceptors(interceptors);
		return endpoint;
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(WebEndpointResponse.class)
	static class OperatorConfiguration {

		@Bean
		OperatorSecret vrOperatorSecret(VrProperties properties) {
			return new OperatorSecret(properties.transport(), Path.of(System.getProperty("java.io.tmpdir")),
					new SecureRandom());
		}

		@Bean
		CurlCommands vrOperatorCommands(OperatorSecret secret, VrProperties properties, Environment environment) {
			return new CurlCommands(secret, TransportPath.of(environment, properties.transport()), environment);
		}

		/**
		 * The web server creates its filters before the other beans, which is too early
		 * for the group.
		 */
		@Bean
		FilterRegistrationBean<OperatorFilter> vrOperatorFilter(OperatorSecret secret,
				ObjectProvider<ReplicaGroup> group, VrProperties properties, Environment environment) {
			FilterRegistrationBean<OperatorFilter> registration = new FilterRegistrationBean<>(
					new OperatorFilter(secret, () -> new LocalOperations(group.getObject())));
			registration.addUrlPatterns(
					TransportPath.of(environment, properties.transport()).withinContext() + OperatorFilter.PATH + "*");
			registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
			return registration;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ TomcatServletWebServerFactory.class, Http11NioProtocol.class })
	@ConditionalOnBooleanProperty(name = "vr.transport.customize-tomcat", matchIfMissing = true)
	static class TomcatConfiguration {

		@Bean
		static WebServerFactoryCustomizer<TomcatServletWebServerFactory> vrTomcatCustomizer() {
			// A constructor reference would link the class outside the try block
			return (factory) -> setProtocol(factory, () -> new GracefulProtocol());
		}

		/**
		 * Stop accepting new connections, but keep serving existing ones. Spring Boot's
		 * graceful shutdown also pauses Tomcat, which then closes connections without
		 * responding to requests that have just arrived.
		 */
		static void closePort(ApplicationContext context) {
			if (context instanceof WebServerApplicationContext web
					&& web.getWebServer() instanceof TomcatWebServer tomcat) {
				for (Connector connector : tomcat.getTomcat().getService().findConnectors()) {
					connector.getProtocolHandler().closeServerSocketGraceful();
				}
			}
		}

		/**
		 * Replace Tomcat's default protocol handler. Keep a handler that the application
		 * chose, and keep the default if ours is incompatible with this Tomcat version.
		 */
		static void setProtocol(TomcatServletWebServerFactory factory, Supplier<ProtocolHandler> protocol) {
			if (factory.getProtocol().equals(TomcatServletWebServerFactory.DEFAULT_PROTOCOL)) {
				try {
					factory.setProtocol(protocol.get().getClass().getName());
				}
				catch (LinkageError ex) {
					logger.info(
							"Keeping Tomcat's default protocol handler, because the replacement is incompatible with this Tomcat version: "
									+ ex);
				}
			}
		}

	}

}
