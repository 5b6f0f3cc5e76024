package dev.viewstamped.session.autoconfigure;

import java.time.Duration;
import java.util.Map;

import dev.viewstamped.VrOperations;
import dev.viewstamped.session.ReplicatedSessionRepository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.session.autoconfigure.SessionAutoConfiguration;
import org.springframework.boot.session.autoconfigure.SessionTimeout;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;
import org.springframework.session.config.SessionRepositoryCustomizer;
import org.springframework.session.web.http.CookieSerializer;
import org.springframework.session.web.http.CookieSerializer.CookieValue;
import org.springframework.session.web.http.SessionRepositoryFilter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class VrSessionAutoConfigurationTests {

	private static final AutoConfigurations CONFIGURATIONS = AutoConfigurations.of(VrSessionAutoConfiguration.class,
			SessionAutoConfiguration.class);

	private final WebApplicationContextRunner contextRunner = new WebApplicationContextRunner()
		.withConfiguration(CONFIGURATIONS)
		.withBean(VrOperations.class, () -> mock(VrOperations.class));

	@Test
	void runConfiguresReplicatedSessionRepository() {
		this.contextRunner.withPropertyValues("spring.session.timeout=5m").run((context) -> {
			assertThat(context).hasSingleBean(SessionRepositoryFilter.class)
				.hasSingleBean(DelegatingFilterProxyRegistrationBean.class);
			assertThat(context.getBean(ReplicatedSessionRepository.class).createSession().getMaxInactiveInterval())
				.isEqualTo(Duration.ofMinutes(5));
		});
	}

	@Test
	@Tag("thorough")
	void cookieCanBeSentWithAPostFromAnotherSite() {
		new WebApplicationContextRunner(AnnotationConfigServletWebServerApplicationContext::new)
			.withConfiguration(CONFIGURATIONS)
			.withBean(VrOperations.class, () -> mock(VrOperations.class))
			.withBean(TomcatServletWebServerFactory.class, () -> new TomcatServletWebServerFactory(0))
			.withPropertyValues("server.servlet.session.cookie.same-site=none",
					"server.servlet.session.cookie.secure=true")
			.run((context) -> {
				MockHttpServletResponse response = new MockHttpServletResponse();
				context.getBean(CookieSerializer.class)
					.writeCookieValue(new CookieValue(new MockHttpServletRequest(), response, "id"));
				assertThat(response.getHeader("Set-Cookie")).contains("SameSite=None", "Secure");
			});
	}

	@Test
	void runWithUserDefinedBeansUsesThem() {
		this.contextRunner.withUserConfiguration(CustomConfiguration.class).run((context) -> {
			ReplicatedSessionRepository repository = context.getBean(ReplicatedSessionRepository.class);
			assertThat(repository.createSession().getId()).isEqualTo("an id");
			assertThat(repository.createSession().getMaxInactiveInterval()).isEqualTo(Duration.ofMinutes(7));
		});
	}

	@Test
	void runWithAnotherSessionRepositoryBacksOff() {
		this.contextRunner.withBean(MapSessionRepository.class, () -> new MapSessionRepository(Map.of()))
			.run((context) -> assertThat(context).hasSingleBean(SessionRepository.class)
				.doesNotHaveBean(SessionRepositoryFilter.class));
	}

	@Test
	void runWithoutPrerequisitesBacksOff() {
		this.contextRunner.withClassLoader(new FilteredClassLoader(SessionTimeout.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(SessionRepository.class));
		new WebApplicationContextRunner().withConfiguration(CONFIGURATIONS)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(SessionRepository.class));
		new ApplicationContextRunner().withConfiguration(CONFIGURATIONS)
			.withBean(VrOperations.class, () -> mock(VrOperations.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(SessionRepository.class));
	}

	@Configuration(proxyBeanMethods = false)
	static class CustomConfiguration {

		@Bean
		SessionIdGenerator idGenerator() {
			return () -> "an id";
		}

		@Bean
		SessionRepositoryCustomizer<ReplicatedSessionRepository> customizer() {
			return (repository) -> repository.setDefaultMaxInactiveInterval(Duration.ofMinutes(7));
		}

	}

}
