package dev.viewstamped.manifests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the JVM options of the files that {@link EnvironmentRules} does not read.
 */
public class JvmOptionsTests {

	private static final String PREFIX = "JAVA_TOOL_OPTIONS=";

	private static final int MIN_ZGC_MEGABYTES = 700;

	@ParameterizedTest
	@ValueSource(strings = { "docs/operations/compose.yaml", "k8s/overlays/deployment/deployment.yaml",
			"k8s/overlays/recommended/statefulset.yaml" })
	void fileHasTheOptionsOfTheManual(String file) {
		assertThat(Path.of("../..", file)).content().contains(documentedLine("ZGC"), "MALLOC_ARENA_MAX");
	}

	@Test
	void dockerfileHasTheOptionsOfTheManual() {
		assertThat(Path.of("../../docs/to-production.md")).content()
			.contains("ENV " + PREFIX + '"' + documentedLine("ZGC") + '"');
	}

	/** Return the manual's options for a heap on Java 25, without its size. */
	static String advisedOptions(long heapMegabytes) {
		return documentedLine((heapMegabytes >= MIN_ZGC_MEGABYTES) ? "ZGC" : "G1GC").replaceFirst("-Xmx\\S+ ", "");
	}

	/** Return the manual's options for a collector. */
	public static String documentedLine(String collector) {
		try {
			return Files.readAllLines(Path.of("../../docs/to-production.md"))
				.stream()
				.filter((line) -> line.startsWith(PREFIX) && line.contains(collector))
				.findFirst()
				.orElseThrow()
				.substring(PREFIX.length());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
