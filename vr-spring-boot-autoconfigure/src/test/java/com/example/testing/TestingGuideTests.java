package com.example.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the examples of {@code docs/guide/testing.md} are the classes of this
 * package.
 */
class TestingGuideTests {

	@ParameterizedTest
	@ValueSource(strings = { "SeatHolds", "SeatHoldsTests", "WholeApplicationTests", "HoldFailoverTests" })
	void exampleIsCodeThatRuns(String type) throws IOException {
		String source = Files.readString(Path.of("src/test/java/com/example/testing", type + ".java"));
		String code = source.replaceAll("(?m)^(package|import) .*;$", "").stripLeading();
		assertThat(Path.of("../docs/guide/testing.md")).content().contains("```java\n" + code + "```\n");
	}

}
