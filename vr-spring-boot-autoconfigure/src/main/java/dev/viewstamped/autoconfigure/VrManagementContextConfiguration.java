package dev.viewstamped.autoconfigure;

import dev.viewstamped.internal.boot.actuate.EntryOperations;
import dev.viewstamped.internal.boot.actuate.VrEndpointWebExtension;
import dev.viewstamped.internal.boot.actuate.WriteAuthorization;
import dev.viewstamped.internal.boot.console.ConsoleFiles;
import dev.viewstamped.internal.boot.console.ConsoleHandlerMapping;
import dev.viewstamped.internal.boot.console.ConsoleSettings;
import dev.viewstamped.internal.boot.console.DemoHandler;
import dev.viewstamped.internal.boot.console.EndpointInterceptor;
import dev.viewstamped.internal.boot.console.EndpointWebFilter;
import dev.viewstamped.internal.boot.console.EntryHandler;
import dev.viewstamped.internal.boot.console.ExposedEndpoint;
import dev.viewstamped.internal.boot.console.OpenEndpointWarning;
import dev.viewstamped.internal.boot.console.ReactiveHandlerMapping;
import dev.viewstamped.internal.embedded.demo.Demo;
import dev.viewstamped.internal.group.ReplicaGroup;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.CorsEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.handler.MappedInterceptor;

/**
 * {@link ManagementContextConfiguration @ManagementContextConfiguration} for the console,
 * filters and handler mappings that accompany the {@code vr} endpoint. They belong to the
 * Actuator's web server, which may be separate from the application's.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication
@ConditionalOnBean({ VrEndpointWebExtension.class, WebEndpointsSupplier.class })
@EnableConfigurationProperties(CorsEndpointProperties.class)
class VrManagementContextConfiguration {

	/**
	 * The order of this library's handler mappings. They must precede the Actuator's
	 * mapping, which would otherwise claim their requests.
	 */
	private static final int ORDER = -101;

	@Bean
	ExposedEndpoint vrExposedEndpoint(ObjectProvider<WebEndpointsSupplier> endpoints,
			WebEndpointProperties properties) {
		return new ExposedEndpoint(() -> endpoints.getObject().getEndpoints(), properties.getBasePath());
	}

	@Bean
	EntryOperations vrEntryOperations(ObjectProvider<ReplicaGroup> group, VrEndpointProperties properties,
			WriteAuthorization authorization) {
		return new EntryOperations(group::getObject,
				(user) -> properties.showValues().isShown(user, properties.roles()), properties.allowCorrections(),
				authorization);
	}

	@Bean
	OpenEndpointWarning vrOpenEndpointWarning(ExposedEndpoint endpoint, VrEndpointProperties properties,
			ApplicationContext context) {
		return new OpenEndpointWarning(endpoint, properties.roles(), context);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	@ConditionalOnClass(DispatcherServlet.class)
	static class WebMvcConfiguration {

		@Bean
		MappedInterceptor vrEndpointInterceptor(ExposedEndpoint endpoint, CorsEndpointProperties cors) {
			return new MappedInterceptor(null, new EndpointInterceptor(endpoint, cors.toCorsConfiguration()));
		}

		@Bean
		HandlerMapping vrEntryHandlerMapping(ExposedEndpoint endpoint, EntryOperations entries) {
			return new EntryHandler(endpoint, entries).mapping(ORDER);
		}

		@Bean
		HandlerMapping vrDemoHandlerMapping(ObjectProvider<Demo> demo, ExposedEndpoint endpoint,
				WriteAuthorization authorization) {
			return new DemoHandler(demo.getIfAvailable(), endpoint, authorization).mapping(ORDER);
		}

		@Bean
		static ServletContextInitializer vrDemoCrashTrigger(ObjectProvider<Demo> demo) {
			return (servletContext) -> demo
				.ifAvailable((_) -> servletContext.addListener(new DemoHandler.CrashTrigger()));
		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnBooleanProperty("vr.console.enabled")
		@EnableConfigurationProperties(VrConsoleProperties.class)
		@ImportRuntimeHints(ConsoleFiles.Hints.class)
		static class ConsoleConfiguration {

			@Bean
			ConsoleFiles vrConsoleFiles() {
				return new ConsoleFiles();
			}

			@Bean
			ConsoleHandlerMapping vrConsoleHandlerMapping(ConsoleFiles files, ExposedEndpoint endpoint,
					VrConsoleProperties properties, VrEndpointProperties endpointProperties) {
				return new ConsoleHandlerMapping(files,
						new ConsoleSettings(endpoint, properties, endpointProperties.allowCorrections()), ORDER);
			}

		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	static class WebFluxConfiguration {

		@Bean
		EndpointWebFilter vrEndpointWebFilter(ExposedEndpoint endpoint, CorsEndpointProperties cors) {
			return new EndpointWebFilter(endpoint, cors.toCorsConfiguration());
		}

		@Bean
		ReactiveHandlerMapping vrReactiveHandlerMapping(ExposedEndpoint endpoint, WriteAuthorization authorization,
				ReplicaGroup group, EntryOperations entries) {
			return new ReactiveHandlerMapping(endpoint, authorization, group, entries, ORDER);
		}

	}

}
