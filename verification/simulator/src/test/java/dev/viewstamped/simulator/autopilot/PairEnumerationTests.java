package dev.viewstamped.simulator.autopilot;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.SourceTree;
import dev.viewstamped.simulator.autopilot.fleet.ServiceRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every pair of events on a platform, for one to five instances. Those in durable mode
 * have names that start with {@code DURABLE}. This takes minutes, so it runs only by
 * name: {@code -Psimulate -Dtest=PairEnumerationTests}. To run a part, add
 * {@code -Dpairs=} with a regular expression for the start of its names, such as
 * {@code 3,EVICTION}. To see the events of one run, give its whole name in
 * {@code -Dpair}.
 */
@Tag("thorough")
@EnabledIfSystemProperty(named = "test", matches = ".*PairEnumeration.*")
class PairEnumerationTests {

	private static final int MAX_INSTANCES = 5;

	@Test
	@DisabledIfSystemProperty(named = "pair", matches = ".+")
	void everyPairEndsInServiceOrInAListedException() throws IOException {
		Pattern selected = Pattern.compile(System.getProperty("pairs", ""));
		List<PairRun> pairs = pairs().filter((pair) -> selected.matcher(pair.toString()).lookingAt())
			.collect(Collectors.toCollection(ArrayList::new));
		// The pairs of many instances take longest, and should be spread over the threads
		Collections.shuffle(pairs, new Random(0));
		List<PairRun.Result> results = pairs.parallelStream().flatMap((pair) -> pair.atAllOffsets().stream()).toList();
		List<String> failures = results.stream()
			.filter((result) -> result.failure() != null)
			.map((result) -> "-Dpair=%s %s".formatted(result.run(),
					String.valueOf(result.failure()).lines().findFirst().orElseThrow().replaceFirst(".*? s: ", "")))
			.sorted()
			.toList();
		System.out.printf("%d pairs in %d runs: %d failed. Outcomes: %s. Waits for an operator: %s%n", pairs.size(),
				results.size(), failures.size(), count(results.stream().map((result) -> result.outcome().name())),
				ServiceRule.Wait.summary(count(results.stream().flatMap((result) -> result.situations().stream()))));

		assertThat(String.join("\n", failures)).as("failing runs").isEmpty();
		checkTable(results, pairs, false);
		checkTable(results, pairs, true);
	}

	/** Compare the documentation's table of a mode, if all of its pairs have run. */
	private static void checkTable(List<PairRun.Result> results, List<PairRun> selected, boolean durable)
			throws IOException {
		Predicate<PairRun> inTable = (run) -> run.durable() == durable;
		if (selected.containsAll(pairs().filter(inTable).toList())) {
			SurvivalTable table = new SurvivalTable(
					results.stream().filter((result) -> inTable.test(result.run())).toList());
			List<String> rows = durable ? table.durableRows() : table.rows();
			assertThat(Files.readAllLines(SourceTree.ROOT.resolve("docs/reference/guarantees.md")))
				.withFailMessage("guarantees.md lacks:%n%s", String.join("\n", rows))
				.containsSequence(rows);
		}
	}

	@Test
	@EnabledIfSystemProperty(named = "pair", matches = ".+")
	void oneRun() {
		PairRun.Result result = pairs().flatMap((pair) -> PairRun.OFFSETS.stream().map(pair::withOffset))
			.filter((run) -> run.toString().equals(System.getProperty("pair")))
			.findFirst()
			.orElseThrow()
			.run(true);
		System.out.println(result.outcome() + " " + result.situations());
		assertThat(result.failure()).isNull();
	}

	private static Stream<PairRun> pairs() {
		return Stream.of(false, true)
			.flatMap((durable) -> IntStream.rangeClosed(1, MAX_INSTANCES)
				.boxed()
				.flatMap((instances) -> pairs(instances, durable)));
	}

	private static Stream<PairRun> pairs(int instances, boolean durable) {
		return PlatformEvent.all(instances, false)
			.stream()
			.flatMap((first) -> PlatformEvent.all(instances, true)
				.stream()
				.map((second) -> new PairRun(instances, first, second, 0, durable)));
	}

	private static Map<String, Long> count(Stream<String> names) {
		return names.collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
	}

}
