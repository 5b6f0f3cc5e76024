package dev.viewstamped.sample.config.watch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the documentation shows the class that {@code RefreshComparison} tests.
 */
class RefresherDocumentationTests {

	@Test
	void documentedClassIsTheTestedOne() throws IOException {
		String source = Files
			.readString(Path.of("src/comparison/src/test/java/dev/viewstamped/sample/comparison/ConfigRefresher.java"));
		assertThat(Files.readString(Path.of("docs/spring-cloud-config.md")))
			.containsIgnoringNewLines("```java" + source.substring(source.indexOf("import ")) + "```");
	}

}
