package dev.viewstamped.internal.boot.config;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Launch}.
 */
class LaunchTests {

	private final MockEnvironment environment = new MockEnvironment();

	@TempDir
	private Path root;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			shop/target/classes                     | OUTPUT_FOLDER
			my shop/target/test-classes             | OUTPUT_FOLDER
			shop/build/classes/java/main            | OUTPUT_FOLDER
			shop/build/classes/kotlin/main          | OUTPUT_FOLDER
			shop/out/production/classes             | OUTPUT_FOLDER
			shop/bin/main                           | OUTPUT_FOLDER
			app/classes                             | PACKAGED
			build/classes                           | PACKAGED
			workspace/BOOT-INF/classes              | PACKAGED
			shop/target/extracted/BOOT-INF/classes  | PACKAGED
			tomcat/webapps/shop/WEB-INF/classes     | PACKAGED
			opt/shop/bin                            | PACKAGED
			""")
	void classPathDecidesOutsideATest(String folder, Launch launch) throws IOException {
		assertThat(outsideATest(folder)).isEqualTo(launch);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			DYNO=web.1                                      | CLOUD_PLATFORM | TEST
			spring.main.cloud-platform=kubernetes           | CLOUD_PLATFORM | TEST
			spring.main.cloud-platform=none                 | OUTPUT_FOLDER  | TEST
			DYNO=web.1 vr.development=                      | CLOUD_PLATFORM | TEST
			DYNO=web.1 vr.development=true                  | DEVELOPMENT    | DEVELOPMENT
			DYNO=web.1 vr.development=false                 | CLOUD_PLATFORM | CLOUD_PLATFORM
			vr.development=false                            | DEPLOYED       | DEPLOYED
			""")
	void propertyAndPlatformPrecedeTheClassPath(String settings, Launch outside, Launch inside) throws IOException {
		TestPropertyValues.of(settings.split(" ")).applyTo(this.environment);
		assertThat(outsideATest("shop/target/classes")).isEqualTo(outside);
		assertThat(Launch.of(this.environment, ClassLoader.getPlatformClassLoader())).isEqualTo(inside);
	}

	private Launch outsideATest(String folder) throws IOException {
		URL[] classPath = { Files.createDirectories(this.root.resolve(folder)).toUri().toURL() };
		try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
			return CompletableFuture.supplyAsync(() -> Launch.of(this.environment, loader), Thread.ofVirtual()::start)
				.join();
		}
	}

}
