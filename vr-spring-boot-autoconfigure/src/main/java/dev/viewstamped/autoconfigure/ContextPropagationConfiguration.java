package dev.viewstamped.autoconfigure;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.context.CallTracer;
import dev.viewstamped.internal.handler.context.MicrometerCallTracer;
import dev.viewstamped.internal.handler.context.PrincipalHolder;
import dev.viewstamped.internal.handler.context.SpringSecurityPrincipalHolder;
import dev.viewstamped.internal.handler.execution.CurrentContext;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

/**
 * Configures the context that is propagated with commands and queries: the user if Spring
 * Security is present, the headers of {@link CallInterceptor} beans, and the trace if
 * there is a tracer.
 */
@Configuration(proxyBeanMethods = false)
class ContextPropagationConfiguration {

	@Bean
	CommandContext vrCommandContext(ReplicaGroup group) {
		return new CurrentContext(group.maps().handlers(), group.service().propagation());
	}

	@Bean
	SmartInitializingSingleton vrContextPropagationConfigurer(ReplicaGroup group,
			ObjectProvider<PrincipalHolder> principals, ObjectProvider<CallInterceptor> interceptors,
			ObjectProvider<CallTracer> tracer) {
		return () -> group.service()
			.propagation()
			.configure(principals.getIfAvailable(), interceptors.orderedStream().toList(), tracer.getIfAvailable());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SecurityContextHolder.class)
	static class SecurityConfiguration {

		@Bean
		PrincipalHolder vrPrincipalHolder(ObjectProvider<SecurityContextHolderStrategy> strategies,
				ObjectProvider<AuthenticationTrustResolver> trustResolver) {
			SecurityContextHolderStrategy strategy = strategies.getIfUnique();
			return new SpringSecurityPrincipalHolder(
					(strategy != null) ? () -> strategy : SecurityContextHolder::getContextHolderStrategy,
					trustResolver.getIfUnique(AuthenticationTrustResolverImpl::new));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Tracer.class)
	static class TracingConfiguration {

		/**
		 * Create the call tracer, or return {@code null} if tracing is off.
		 * {@code @ConditionalOnBean} would not do, because Spring Boot declares a no-op
		 * {@link Tracer} if no tracing implementation is present.
		 */
		@Bean
		@Nullable CallTracer vrCallTracer(ObjectProvider<ObservationRegistry> registries, ObjectProvider<Tracer> tracers) {
			ObservationRegistry registry = registries.getIfUnique();
			Tracer tracer = tracers.getIfUnique(() -> Tracer.NOOP);
			return (registry != null && tracer != Tracer.NOOP) ? new MicrometerCallTracer(registry, tracer) : null;
		}

	}

}
