package dev.viewstamped.simulator.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.SourceTree;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that each of the scenarios CE1 to CE7 and D1 to D43 in
 * docs/internals/protocol-deviations.md has a test class in this package.
 */
class ScenarioListTests {

	/** The start of a class comment that names a scenario. */
	private static final Pattern SCENARIO = Pattern.compile("(?m)^/\\*\\*\\s+\\* ((?:CE|D)\\d+)\\b");

	private static final int LAST_COUNTER_EXAMPLE = 7;

	private static final int LAST_DEFECT = 43;

	@Test
	void everyScenarioHasTestClass() throws IOException {
		assertThat(classes()).containsAll(entries());
	}

	private static Set<String> entries() {
		return Stream
			.concat(IntStream.rangeClosed(1, LAST_COUNTER_EXAMPLE).mapToObj((number) -> "CE" + number),
					IntStream.rangeClosed(1, LAST_DEFECT).mapToObj((number) -> "D" + number))
			.collect(Collectors.toSet());
	}

	private static Set<String> classes() throws IOException {
		Set<String> numbers = new HashSet<>();
		for (Path file : SourceTree.files(Path.of("src/test/java/dev/viewstamped/simulator/scenario"), "Tests.java")) {
			SCENARIO.matcher(Files.readString(file)).results().forEach((match) -> numbers.add(match.group(1)));
		}
		return numbers;
	}

}
