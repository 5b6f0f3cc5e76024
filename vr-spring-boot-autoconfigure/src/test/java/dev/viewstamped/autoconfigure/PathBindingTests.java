package dev.viewstamped.autoconfigure;

import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring would look a path up on the class path, or in the web server's documents.
 */
class PathBindingTests {

	@Test
	void pathMayLeaveTheWorkingDirectoryOfAWebApplication() {
		new WebApplicationContextRunner(AnnotationConfigServletWebServerApplicationContext::new)
			.withBean(TomcatServletWebServerFactory.class, () -> new TomcatServletWebServerFactory(0))
			.withUserConfiguration(Binding.class)
			.withPropertyValues("vr.storage.directory=../data", "vr.restore.from=../shop.vrbackup")
			.run((context) -> {
				VrProperties properties = context.getBean(VrProperties.class);
				assertThat(properties.storage().directory()).isEqualTo(Path.of("../data"));
				assertThat(properties.restore().from()).isEqualTo(Path.of("../shop.vrbackup"));
			});
	}

	@ParameterizedTest
	@CsvSource({ "dev,dev", "file:/var/data,/var/data", "/var/my data,/var/my data", "''," })
	void pathIsInTheFileSystem(String text, Path expected) {
		new ApplicationContextRunner().withUserConfiguration(Binding.class)
			.withPropertyValues("vr.storage.directory=" + text, "vr.restore.from=" + text)
			.run((context) -> {
				VrProperties properties = context.getBean(VrProperties.class);
				assertThat(properties.storage().directory()).isEqualTo(expected);
				assertThat(properties.restore().from()).isEqualTo(expected);
			});
	}

	@Test
	void testMayRegisterAPathObject() {
		new ApplicationContextRunner().withUserConfiguration(Binding.class)
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("dynamic", Map.of("vr.storage.directory", Path.of("/data")))))
			.run((context) -> assertThat(context.getBean(VrProperties.class).storage().directory())
				.isEqualTo(Path.of("/data")));
	}

	@EnableConfigurationProperties(VrProperties.class)
	@Import(PathBinding.class)
	static class Binding {

	}

}
