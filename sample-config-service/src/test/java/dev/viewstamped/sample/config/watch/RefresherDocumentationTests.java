package dev.viewstamped.sample.config.watch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the documentation links the class that {@code RefreshComparison} tests.
 */
class RefresherDocumentationTests {

	@Test
	void documentedClassIsTheTestedOne() throws IOException {
		String source = "src/comparison/src/test/java/dev/viewstamped/sample/comparison/ConfigRefresher.java";
		assertThat(Path.of(source)).isRegularFile();
		assertThat(Files.readString(Path.of("docs/spring-cloud-config.md"))).contains("](../" + source + ")");
	}

}
