package dev.viewstamped.autoconfigure;

import dev.viewstamped.internal.boot.web.RequestThreadMarker;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.web.ConnectionDrain;
import dev.viewstamped.internal.web.DrainFilter;
import dev.viewstamped.internal.web.DrainWebFilter;
import org.apache.catalina.connector.Connector;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnThreading;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Follows the web server's requests, so that a stop can drain them, and so that those
 * which wait for the group take neither all threads nor the whole heap.
 */
@Configuration(proxyBeanMethods = false)
class WebRequestConfiguration {

	private static SmartInitializingSingleton limitRequests(ReplicaGroup group, ConnectionDrain drain, int bytesEach) {
		return () -> group.template()
			.waitingRequests()
			.limitTo(group.settings().heap().requestBytes() / bytesEach, drain::openRequests);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	static class ServletConfiguration {

		/** The default size of the request thread pool in both Tomcat and Jetty. */
		private static final int DEFAULT_REQUEST_THREADS = 200;

		private static final boolean TOMCAT_PRESENT = ClassUtils
			.isPresent("org.springframework.boot.tomcat.TomcatWebServer", ServletConfiguration.class.getClassLoader());

		@Bean
		ConnectionDrain vrConnectionDrain(VrProperties properties, ApplicationContext context) {
			boolean closesPort = TOMCAT_PRESENT && properties.transport().customizeTomcat();
			return new ConnectionDrain(closesPort ? () -> TomcatPort.close(context) : () -> {
			});
		}

		@Bean
		DrainFilter vrDrainFilter(ConnectionDrain drain) {
			return new DrainFilter(drain);
		}

		@Bean
		SmartInitializingSingleton vrRequestLimit(ReplicaGroup group, ConnectionDrain drain) {
			return limitRequests(group, drain, HeapBudget.SERVLET_REQUEST_BYTES);
		}

		@Bean
		@ConditionalOnThreading(Threading.PLATFORM)
		RequestThreadMarker vrRequestThreadMarker() {
			return new RequestThreadMarker();
		}

		@Bean
		@ConditionalOnThreading(Threading.PLATFORM)
		SmartInitializingSingleton vrRequestThreadProtection(ReplicaGroup group, RequestThreadMarker marker,
				Environment environment) {
			Binder binder = Binder.get(environment);
			int threads = binder.bind("server.tomcat.threads.max", Integer.class)
				.orElseGet(
						() -> binder.bind("server.jetty.threads.max", Integer.class).orElse(DEFAULT_REQUEST_THREADS));
			return () -> group.template().requestThreads().protect(threads, marker::isRequestThread);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	static class ReactiveConfiguration {

		/** A request in Reactor Netty has no stack, and pools its buffers. */
		private static final int REQUEST_BYTES = 30 * 1024;

		@Bean
		ConnectionDrain vrConnectionDrain() {
			return new ConnectionDrain(() -> {
			});
		}

		@Bean
		DrainWebFilter vrDrainWebFilter(ConnectionDrain drain) {
			return new DrainWebFilter(drain);
		}

		@Bean
		SmartInitializingSingleton vrRequestLimit(ReplicaGroup group, ConnectionDrain drain) {
			return limitRequests(group, drain, REQUEST_BYTES);
		}

	}

	private static final class TomcatPort {

		/**
		 * Stop accepting new connections, but keep serving existing ones. Spring Boot's
		 * graceful shutdown also pauses Tomcat, which then closes connections without
		 * responding to requests that have just arrived.
		 */
		static void close(ApplicationContext context) {
			if (context instanceof WebServerApplicationContext web
					&& web.getWebServer() instanceof TomcatWebServer tomcat) {
				for (Connector connector : tomcat.getTomcat().getService().findConnectors()) {
					connector.getProtocolHandler().closeServerSocketGraceful();
				}
			}
		}

	}

}
