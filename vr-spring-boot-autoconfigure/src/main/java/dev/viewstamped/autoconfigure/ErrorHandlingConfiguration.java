package dev.viewstamped.autoconfigure;

import java.util.List;

import dev.viewstamped.ExceptionTypesCustomizer;
import dev.viewstamped.internal.boot.context.BeanValidation;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.failure.AllowedExceptions;
import dev.viewstamped.internal.web.CauseExceptionResolver;
import dev.viewstamped.internal.web.ProblemExceptionResolver;
import dev.viewstamped.internal.web.ProblemWebExceptionHandler;
import jakarta.validation.executable.ExecutableValidator;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnResource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Configures which exceptions of handlers are rethrown to the caller with their own type,
 * the validation of calls, and the default error responses of Spring MVC and WebFlux.
 */
@Configuration(proxyBeanMethods = false)
class ErrorHandlingConfiguration {

	@Bean
	SmartInitializingSingleton vrExceptionTypesConfigurer(ReplicaGroup group,
			ConfigurableListableBeanFactory beanFactory, ObjectProvider<ExceptionTypesCustomizer> customizers) {
		return () -> {
			AllowedExceptions allowed = group.handlers().allowedExceptions();
			allowed.setApplication(beanFactory.getBeanClassLoader(), AutoConfigurationPackages.has(beanFactory)
					? AutoConfigurationPackages.get(beanFactory) : List.of());
			customizers.orderedStream().forEach((customizer) -> customizer.customize(allowed));
		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ExecutableValidator.class)
	@ConditionalOnResource(resources = "classpath:META-INF/services/jakarta.validation.spi.ValidationProvider")
	static class ValidationConfiguration {

		@Bean
		BeanValidation vrBeanValidation(ApplicationContext context) {
			return new BeanValidation(context);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	@ConditionalOnClass(WebMvcConfigurer.class)
	static class WebMvcConfiguration {

		@Bean
		ProblemExceptionResolver vrProblemExceptionResolver(ObjectProvider<ReplicaGroup> group) {
			return new ProblemExceptionResolver(() -> group.getObject().service().propagation().traceId());
		}

		@Bean
		WebMvcConfigurer vrExceptionResolversConfigurer(ProblemExceptionResolver problems) {
			return new WebMvcConfigurer() {

				@Override
				public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
					CauseExceptionResolver.addTo(resolvers, problems);
				}

			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	static class WebFluxConfiguration {

		@Bean
		ProblemWebExceptionHandler vrProblemWebExceptionHandler(ReplicaGroup group) {
			return new ProblemWebExceptionHandler(() -> group.service().propagation().traceId());
		}

	}

}
