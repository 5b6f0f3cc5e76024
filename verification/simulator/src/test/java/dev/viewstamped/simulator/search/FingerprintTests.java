package dev.viewstamped.simulator.search;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.SourceTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Fingerprint}.
 */
@Tag("search")
class FingerprintTests {

	/**
	 * The fingerprint refers to the classes and fields that it ignores by name, so
	 * renaming one would silently give equivalent worlds different fingerprints.
	 */
	@Test
	@Tag("slow")
	@Tag("thorough")
	void ignoredNamesExistInMainSources() throws IOException {
		List<String> sources = new ArrayList<>();
		for (Path file : SourceTree.mainSources(List.of("vr-core"))) {
			sources.add(Files.readString(file));
		}
		assertThat(Fingerprint.productionNames()).allSatisfy((name) -> {
			String[] classAndField = name.split("\\.");
			String field = (classAndField.length == 2) ? "\n\t+\\w[^;(\n]* " + classAndField[1] + "( =|;)" : "";
			assertThat(sources).anySatisfy((source) -> assertThat(source)
				.containsPattern("(?s) (class|record) " + classAndField[0] + "\\b.*" + field));
		});
	}

}
