package dev.viewstamped.manifests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the JVM options of the files that {@link EnvironmentRules} does not read.
 */
class JvmOptionsTests {

	private static final String PREFIX = "JAVA_TOOL_OPTIONS=";

	@ParameterizedTest
	@ValueSource(strings = { "docs/operations/compose.yaml", "k8s/overlays/deployment/deployment.yaml" })
	void fileHasTheOptionsOfTheChecklist(String file) {
		assertThat(Path.of("../..", file)).content().contains(checklistLine(), "MALLOC_ARENA_MAX");
	}

	/** Return the checklist's options without the size of the heap. */
	static String advisedOptions() {
		return checklistLine().replaceFirst("-Xmx\\S+ ", "");
	}

	private static String checklistLine() {
		try {
			return Files.readAllLines(Path.of("../../docs/operations/checklist.md"))
				.stream()
				.filter((line) -> line.startsWith(PREFIX))
				.findFirst()
				.orElseThrow()
				.substring(PREFIX.length());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
