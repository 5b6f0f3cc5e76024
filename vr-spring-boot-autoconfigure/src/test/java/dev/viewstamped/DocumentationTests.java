package dev.viewstamped;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the classes mentioned in the developer documentation exist.
 */
class DocumentationTests {

	private static final Pattern CLASS_NAME = Pattern.compile("`(?:[a-z]+\\.)*([A-Z][a-z]\\w+)[`.(]");

	@ParameterizedTest
	@ValueSource(strings = { "CONTRIBUTING.md", "docs/architecture.md", "docs/protocol.md", "docs/simulator.md" })
	void classesExist(String document) throws IOException {
		List<String> sources;
		try (Stream<Path> files = Files.walk(Path.of("src"))) {
			sources = files.map((file) -> file.getFileName().toString()).toList();
		}
		Stream<MatchResult> names = CLASS_NAME.matcher(Files.readString(Path.of("..", document))).results();
		assertThat(names.map((name) -> name.group(1)).filter((name) -> !sources.contains(name + ".java")))
			.as("unknown classes in %s", document)
			.isEmpty();
	}

}
