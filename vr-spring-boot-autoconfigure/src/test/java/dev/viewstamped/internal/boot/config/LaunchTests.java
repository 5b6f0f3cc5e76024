package dev.viewstamped.internal.boot.config;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Launch}.
 */
class LaunchTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			shop/target/classes                     | DEVELOPMENT
			my shop/target/test-classes             | DEVELOPMENT
			shop/build/classes/java/main            | DEVELOPMENT
			shop/build/classes/kotlin/main          | DEVELOPMENT
			shop/out/production/classes             | DEVELOPMENT
			shop/bin/main                           | DEVELOPMENT
			app/classes                             | DEPLOYED
			build/classes                           | DEPLOYED
			workspace/BOOT-INF/classes              | DEPLOYED
			shop/target/extracted/BOOT-INF/classes  | DEPLOYED
			tomcat/webapps/shop/WEB-INF/classes     | DEPLOYED
			opt/shop/bin                            | DEPLOYED
			""")
	void classPathDecidesOutsideATest(String folder, Launch launch, @TempDir Path root) throws IOException {
		URL[] classPath = { Files.createDirectories(root.resolve(folder)).toUri().toURL() };
		try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
			assertThat(CompletableFuture.supplyAsync(() -> Launch.of(loader), Thread.ofVirtual()::start).join())
				.isEqualTo(launch);
		}
	}

	@Test
	void testNeedsNoOutputFolder() {
		assertThat(Launch.of(ClassLoader.getPlatformClassLoader())).isEqualTo(Launch.DEVELOPMENT);
	}

}
