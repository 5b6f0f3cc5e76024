package dev.viewstamped.autoconfigure;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.Supplier;

import dev.viewstamped.internal.boot.actuate.LocalOperations;
import dev.viewstamped.internal.boot.config.OnReplicaCondition;
import dev.viewstamped.internal.boot.config.PortTls;
import dev.viewstamped.internal.boot.config.SecretCheck;
import dev.viewstamped.internal.boot.config.TransportPath;
import dev.viewstamped.internal.boot.config.TransportPort;
import dev.viewstamped.internal.boot.web.CurlCommands;
import dev.viewstamped.internal.boot.web.HealthProbes;
import dev.viewstamped.internal.boot.web.OperatorEndpoint;
import dev.viewstamped.internal.boot.web.OperatorFilter;
import dev.viewstamped.internal.boot.web.OperatorSecret;
import dev.viewstamped.internal.boot.web.OtherPortFilter;
import dev.viewstamped.internal.boot.web.OtherPortWebFilter;
import dev.viewstamped.internal.boot.web.OwnPort;
import dev.viewstamped.internal.boot.web.TomcatLimits;
import dev.viewstamped.internal.boot.web.TransportEndpoints;
import dev.viewstamped.internal.boot.web.TransportFilter;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.transport.ConnectionUpgradeStrategy;
import dev.viewstamped.internal.transport.Probes;
import dev.viewstamped.internal.transport.tomcat.GracefulProtocol;
import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import dev.viewstamped.internal.transport.websocket.SocketTakeover;
import jakarta.servlet.Filter;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.coyote.ProtocolHandler;
import org.apache.coyote.http11.Http11NioProtocol;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the endpoints on which a replica
 * accepts connections from other members and from clients, and requests from an operator
 * on the same machine. They are served on a dedicated port, or on the port of a servlet
 * application.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@ConditionalOnBean(ReplicaGroup.class)
@Conditional(OnReplicaCondition.class)
public final class VrWebSocketAutoConfiguration {

	private static final Log logger = LogFactory.getLog(VrWebSocketAutoConfiguration.class);

	@Bean
	TransportEndpoints vrTransportEndpoints(VrProperties properties, ReplicaGroup group) {
		return new TransportEndpoints(group.replica(), group.settings().transport().secret(),
				properties.transport().trustedNetwork());
	}

	@Bean
	OwnPort vrOwnPort(VrProperties properties, ObjectProvider<SslBundles> sslBundles, TransportEndpoints endpoints,
			ObjectProvider<OwnPort.Route> routes, ReplicaGroup group, ConfigurableApplicationContext context) {
		return new OwnPort(context, properties.transport().path(),
				tls(properties, context.getEnvironment(), sslBundles), endpoints, routes.orderedStream().toList(),
				group.threads());
	}

	private static @Nullable PortTls tls(VrProperties properties, Environment environment,
			ObjectProvider<SslBundles> sslBundles) {
		return PortTls.find(properties.transport().sslBundle(), environment, sslBundles.getIfAvailable());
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
		CurlCommands vrOperatorCommands(OperatorSecret secret, VrProperties properties, Environment environment,
				ObjectProvider<SslBundles> sslBundles) {
			return new CurlCommands(secret, TransportPath.of(environment, properties.transport()),
					tls(properties, environment, sslBundles), environment);
		}

		/**
		 * Create the operator endpoint. It looks up the group lazily, because the web
		 * server creates its filters before the group can be created.
		 */
		@Bean
		OperatorEndpoint vrOperatorEndpoint(OperatorSecret secret, ObjectProvider<ReplicaGroup> group) {
			return new OperatorEndpoint(secret, () -> new LocalOperations(group.getObject()));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HealthEndpoint.class)
	static class HealthConfiguration {

		@Bean
		HealthProbes vrHealthProbes(ObjectProvider<HealthEndpoint> endpoint,
				ObjectProvider<HealthEndpointGroups> groups) {
			return new HealthProbes(endpoint::getIfAvailable, groups::getIfAvailable);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	static class ServletConfiguration {

		/**
		 * Register the transport filter. It looks up the endpoints lazily, because the
		 * web server creates its filters before the group can be created.
		 */
		@Bean
		FilterRegistrationBean<Filter> vrTransportFilter(ObjectProvider<TransportEndpoints> endpoints,
				VrProperties properties, Environment environment) {
			String path = TransportPath.ofApplication(environment, properties.transport()).withinContext();
			if (TransportPort.of(environment).own()) {
				return first(new OtherPortFilter(), path + Probes.PATH);
			}
			SocketTakeover takeover = properties.transport().customizeTomcat() ? new TomcatSocketTakeover()
					: SocketTakeover.NONE;
			FilterRegistrationBean<Filter> registration = first(new TransportFilter(path, endpoints::getObject,
					new DefaultHandshakeHandler(new ConnectionUpgradeStrategy(takeover))), path + "/*");
			// Without a secret or embedded members, run the filter last, so that merely
			// adding the starter does not bypass the application's security filters
			if (SecretCheck.isMissing(properties.transport()) && properties.client().secret() == null
					&& properties.memberId() == null) {
				registration.setOrder(Ordered.LOWEST_PRECEDENCE);
			}
			return registration;
		}

		@Bean
		@ConditionalOnClass(WebEndpointResponse.class)
		FilterRegistrationBean<Filter> vrOperatorFilter(OperatorEndpoint operator, VrProperties properties,
				Environment environment) {
			FilterRegistrationBean<Filter> registration = first(new OperatorFilter(operator),
					TransportPath.ofApplication(environment, properties.transport()).withinContext()
							+ OperatorEndpoint.PATH + "*");
			registration.setEnabled(!TransportPort.of(environment).own());
			return registration;
		}

		private static FilterRegistrationBean<Filter> first(Filter filter, String pattern) {
			FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter);
			registration.addUrlPatterns(pattern);
			registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
			return registration;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	static class ReactiveConfiguration {

		@Bean
		OtherPortWebFilter vrOtherPortWebFilter() {
			return new OtherPortWebFilter();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ TomcatServletWebServerFactory.class, Http11NioProtocol.class })
	@ConditionalOnBooleanProperty(name = "vr.transport.customize-tomcat", matchIfMissing = true)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	static class TomcatConfiguration {

		@Bean
		static WebServerFactoryCustomizer<TomcatServletWebServerFactory> vrTomcatCustomizer() {
			// Unlike a constructor reference, this lambda loads GracefulProtocol only
			// inside setProtocol, which catches the LinkageError of an incompatible
			// Tomcat
			return (factory) -> setProtocol(factory, () -> new GracefulProtocol());
		}

		/**
		 * This follows Spring Boot's customizers, which set the limit and the executor.
		 */
		@Bean
		static WebServerFactoryCustomizer<TomcatServletWebServerFactory> vrTomcatLimits(Environment environment) {
			boolean unset = !Binder.get(environment).bind("server.tomcat.max-connections", Integer.class).isBound();
			return (factory) -> factory
				.addConnectorCustomizers(new TomcatLimits(HeapBudget.sharedBy(1).requestBytes(), unset));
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
