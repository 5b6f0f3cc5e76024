package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.Environment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that changes reach a running application with the unmodified client and
 * {@link ConfigRefresher}, without a call to that application.
 */
class RefreshComparison {

	@Test
	void changesReachRunningClient(@TempDir Path directory) throws IOException {
		try (SampleGroup sample = new SampleGroup(directory, "--config.security.users.orders.password={noop}s3cret",
				"--config.security.users.orders.roles=client:orders")) {
			sample.awaitReady();
			sample.write(new ConfigFiles().add("orders", "default", "greeting", "hello"));
			Files.writeString(directory.resolve("application.properties"), """
					spring.application.name=orders
					spring.profiles.active=prod
					spring.config.import=configserver:
					spring.cloud.config.uri=%s
					spring.cloud.config.username=orders
					spring.cloud.config.password=s3cret
					""".formatted(String.join(",", sample.urlsFromPrimary())));
			try (ConfigurableApplicationContext client = new SpringApplicationBuilder(Application.class)
				.web(WebApplicationType.NONE)
				.properties("spring.config.location=" + directory.toUri())
				.run("--spring.cloud.config.enabled=true")) {
				awaitGreeting(client, "hello world");

				sample.write(new ConfigFiles().add("orders", "prod", "greeting", "good day"));
				awaitGreeting(client, "good day world");

				sample.write(new ConfigFiles().add("application", "default", "audience", "all"));
				awaitGreeting(client, "good day all");

				sample.delete("/api/v1/configs/orders/prod/greeting");
				awaitGreeting(client, "hello all");

				// The client both watches the primary and loads from it
				sample.killPrimary();
				sample.write(new ConfigFiles().add("orders", "prod", "greeting", "still here"));
				awaitGreeting(client, "still here all");
			}
		}
	}

	private static void awaitGreeting(ConfigurableApplicationContext client, String expected) {
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(client.getBean(Greeting.class).text()).isEqualTo(expected));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(ConfigRefresher.class)
	static class Application {

		@Bean
		@RefreshScope(proxyMode = ScopedProxyMode.INTERFACES)
		Greeting greeting(Environment environment) {
			String text = environment.resolvePlaceholders("${greeting} ${audience:world}");
			return () -> text;
		}

	}

	interface Greeting {

		String text();

	}

}
