package dev.viewstamped.internal.boot.web;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.server.WebFilter;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class WebFluxCheckTests {

	private final WebApplicationContextRunner servletRunner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class));

	@ParameterizedTest
	@ValueSource(classes = { Routes.class, Filters.class })
	void webFluxApplicationThatWouldRunOnSpringMvcIsRejected(Class<?> configuration) {
		this.servletRunner.withUserConfiguration(configuration)
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOfSatisfying(StartupException.class, (failure) -> {
					assertThat(failure).hasMessageContaining("'spring.main.web-application-type' is not set")
						.hasMessageContaining("[webFluxBean]");
					assertThat(failure.getAction()).contains("vr-spring-boot-starter-core");
				}));
	}

	@Test
	void applicationWithExplicitWebTypeStarts(CapturedOutput output) {
		this.servletRunner.withUserConfiguration(Routes.class)
			.withPropertyValues("spring.main.web-application-type=servlet")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("runs with Spring MVC");
	}

	@Test
	void ambiguousApplicationLogsItsWebStack(CapturedOutput output) {
		this.servletRunner.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("runs with Spring MVC",
				"set 'spring.main.web-application-type' to 'servlet' or 'reactive'");
	}

	@Test
	void reactiveApplicationStarts() {
		new ReactiveWebApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withUserConfiguration(Routes.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Configuration(proxyBeanMethods = false)
	static class Routes {

		@Bean
		RouterFunction<ServerResponse> webFluxBean() {
			return RouterFunctions.route().GET("/", (request) -> ServerResponse.ok().build()).build();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Filters {

		@Bean
		WebFilter webFluxBean() {
			return (exchange, chain) -> chain.filter(exchange);
		}

	}

}
