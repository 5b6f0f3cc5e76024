package com.example.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the examples in the README and other pages match the source files in this
 * package.
 */
class ReadmeTests {

	@ParameterizedTest
	@CsvSource({ "README.md, Entries", "README.md, EntriesSeed", "README.md, EntriesTests",
			"docs/sessions.md, Visits" })
	void exampleIsCodeThatRuns(String page, String type) throws IOException {
		Path file = Path.of("src/test/java/com/example/demo", type + ".java");
		assertThat(Files.readString(Path.of("..", page))).contains("```java\n" + Files.readString(file) + "```\n");
	}

}
