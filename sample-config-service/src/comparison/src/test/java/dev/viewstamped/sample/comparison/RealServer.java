package dev.viewstamped.sample.comparison;

import java.nio.file.Path;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.config.server.EnableConfigServer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * The Spring Cloud Config Server with a file backend.
 */
class RealServer implements AutoCloseable {

	private final ConfigurableApplicationContext context;

	RealServer(Path files, String... properties) {
		this.context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.SERVLET)
			.profiles("native")
			.properties(properties)
			.run("--server.port=0", "--spring.cloud.config.server.native.search-locations=" + files.toUri(),
					"--spring.cloud.config.server.prefix=/config-server");
	}

	String url() {
		return "http://localhost:" + this.context.getEnvironment().getRequiredProperty("local.server.port")
				+ "/config-server";
	}

	@Override
	public void close() {
		this.context.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigServer
	@EnableAutoConfiguration
	static class Application {

	}

}
