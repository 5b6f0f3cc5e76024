package dev.viewstamped.autoconfigure;

import dev.viewstamped.internal.boot.web.RequestThreadMarker;
import dev.viewstamped.internal.group.ReplicaGroup;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnThreading;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Keeps slow calls from blocking all request threads of a servlet container.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnThreading(Threading.PLATFORM)
class RequestThreadConfiguration {

	/** The default size of the request thread pool in both Tomcat and Jetty. */
	private static final int DEFAULT_REQUEST_THREADS = 200;

	@Bean
	RequestThreadMarker vrRequestThreadMarker() {
		return new RequestThreadMarker();
	}

	@Bean
	SmartInitializingSingleton vrRequestThreadProtection(ReplicaGroup group, RequestThreadMarker marker,
			Environment environment) {
		Binder binder = Binder.get(environment);
		int threads = binder.bind("server.tomcat.threads.max", Integer.class)
			.orElseGet(() -> binder.bind("server.jetty.threads.max", Integer.class).orElse(DEFAULT_REQUEST_THREADS));
		return () -> group.template().requestThreads().protect(threads, marker::isRequestThread);
	}

}
