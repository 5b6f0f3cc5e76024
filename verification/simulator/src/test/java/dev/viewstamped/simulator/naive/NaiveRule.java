package dev.viewstamped.simulator.naive;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.viewstamped.SourceTree;
import dev.viewstamped.Thoroughness;
import dev.viewstamped.simulator.RandomRuns;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * A mutation that replaces a protocol rule with a naive or faulty version, such as one
 * based on the paper alone. It consists of a snippet of the main sources and its
 * replacement. A test that passes with the real rule is run again against the mutated
 * code, where it must fail the named check.
 * <p>
 * A rule does not name the class that contains the snippet, so classes can be renamed,
 * moved and split. If you rename an identifier that a rule mentions, update the snippets
 * in the tests too. A rule fails if its snippet matches nowhere or more than once.
 * Compiling and loading hundreds of mutations takes minutes, so a test that uses one has
 * the tag {@code mutation}, and runs only in a {@linkplain Thoroughness thorough} build.
 * In the default build, {@link MutationSnippetsTests} checks the match.
 * <p>
 * The replica's own invariant checks are disabled in the mutated code, so that they
 * cannot hide a weakness of the named check. {@link #withInvariants()} enables them.
 *
 * <pre class="code">
 * NaiveRule.replace("our code", "naive code")
 *     .isCaughtBy(SomeTests.class, "testMethod", "VIEW-HAS-COMMITTED");
 * </pre>
 */
public final class NaiveRule {

	private static final Pattern TOKEN = Pattern.compile("\\w+|[^\\w\\s]");

	private static final Change NO_INVARIANTS = new Change("throw stopForViolationOf(invariant);", "");

	private final List<Change> changes;

	private @Nullable Map<String, String> changedSources;

	private NaiveRule(List<Change> changes) {
		this.changes = List.copyOf(changes);
	}

	/**
	 * Create a mutation that replaces one code fragment.
	 * @param ours the original code, which must occur exactly once in the main sources,
	 * ignoring whitespace between tokens and comment lines
	 * @param naive the replacement
	 */
	public static NaiveRule replace(String ours, String naive) {
		return new NaiveRule(List.of(new Change(ours, naive), NO_INVARIANTS));
	}

	/**
	 * Replace a further code fragment.
	 * @param ours the original code
	 * @param naive the replacement
	 * @return a mutation with all the replacements
	 */
	public NaiveRule and(String ours, String naive) {
		List<Change> more = new ArrayList<>(this.changes);
		more.add(new Change(ours, naive));
		return new NaiveRule(more);
	}

	/**
	 * Keep the replica's invariant checks enabled, as they are in production.
	 */
	public NaiveRule withInvariants() {
		return new NaiveRule(this.changes.stream().filter((change) -> change != NO_INVARIANTS).toList());
	}

	/**
	 * Assert that a test fails with this mutation.
	 * @param test the test class
	 * @param method the name of the test method
	 * @param checks the strings of which the failure must contain at least one, each
	 * naming a simulator check or an unmet expectation of the test
	 */
	public void isCaughtBy(Class<?> test, String method, String... checks) {
		assumeMutationsEnabled();
		Throwable failure = failureOf(test, method);
		assertThat(failure).as("%s with %s", method, this).isNotNull();
		assertThat(String.valueOf(failure)).as("%s with %s", method, this).containsAnyOf(checks);
	}

	/**
	 * Assert that a random run fails with this mutation.
	 * @param firstSeed the first seed
	 * @param seeds the maximum number of runs
	 * @param checks the simulator checks of which any one must fail, since the first to
	 * fail depends on the run
	 * @return the seed and the message of the failed check
	 */
	public String isFoundBySeeds(long firstSeed, long seeds, String... checks) {
		return isFoundBySeeds(RandomRuns.class, firstSeed, seeds, checks);
	}

	/**
	 * Variant of {@link #isFoundBySeeds(long, long, String...)} for another kind of run.
	 * @param runs a class with a method like {@link RandomRuns#firstFailure}
	 */
	public String isFoundBySeeds(Class<?> runs, long firstSeed, long seeds, String... checks) {
		assumeMutationsEnabled();
		Throwable failure = failureOfSeeds(runs, firstSeed, seeds);
		assertThat(failure).as("%d seeds with %s", seeds, this).isNotNull();
		String text = String.valueOf(failure);
		assertThat(text).as("%d seeds with %s", seeds, this).containsAnyOf(checks);
		return text.lines().findFirst().orElseThrow();
	}

	/**
	 * Perform random runs with this mutation.
	 * @param firstSeed the first seed
	 * @param seeds the maximum number of runs
	 * @return the first failure, or {@code null} if no run fails
	 */
	public @Nullable Throwable failureOfSeeds(long firstSeed, long seeds) {
		return failureOfSeeds(RandomRuns.class, firstSeed, seeds);
	}

	private @Nullable Throwable failureOfSeeds(Class<?> runs, long firstSeed, long seeds) {
		try {
			return (Throwable) mutatedClassLoader().loadClass(runs.getName())
				.getMethod("firstFailure", long.class, long.class)
				.invoke(null, firstSeed, seeds);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Cannot make runs with " + this, ex);
		}
	}

	/**
	 * Run a test with this mutation.
	 * @param test the test class
	 * @param method the name of the test method
	 * @return the failure, or {@code null} if the test passed
	 */
	public @Nullable Throwable failureOf(Class<?> test, String method) {
		try {
			Class<?> naiveTest = mutatedClassLoader().loadClass(test.getName());
			Constructor<?> constructor = naiveTest.getDeclaredConstructor();
			constructor.setAccessible(true);
			Method naiveMethod = naiveTest.getDeclaredMethod(method);
			naiveMethod.setAccessible(true);
			naiveMethod.invoke(constructor.newInstance());
			return null;
		}
		catch (InvocationTargetException ex) {
			return ex.getCause();
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalArgumentException("Cannot run " + test.getName() + "." + method, ex);
		}
	}

	/**
	 * Check that each fragment to be replaced occurs exactly once in the main sources.
	 */
	public void checkMatches() {
		changedSources();
	}

	private void assumeMutationsEnabled() {
		checkMatches();
		assumeThat(Thoroughness.isThorough()).as("-Dthorough or -Dtest is set").isTrue();
	}

	private ClassLoader mutatedClassLoader() {
		return new NaiveClassLoader(SourceCompiler.compile(changedSources()));
	}

	private Map<String, String> changedSources() {
		Map<String, String> changed = this.changedSources;
		if (changed == null) {
			changed = new TreeMap<>();
			for (Change change : this.changes) {
				change.applyTo(changed);
			}
			this.changedSources = changed;
		}
		return changed;
	}

	@Override
	public String toString() {
		return "naive rule " + this.changes;
	}

	private record Change(String ours, String naive) {

		/** The classes of the unchanged sources that contain each token. */
		private static final Map<String, Set<String>> CLASSES_BY_TOKEN = new ConcurrentHashMap<>();

		void applyTo(Map<String, String> changed) {
			List<String> words = TOKEN.matcher(this.ours).results().map(MatchResult::group).toList();
			Pattern pattern = Pattern.compile(words.stream().map(Pattern::quote).collect(Collectors.joining("\\s*")));
			// Search only the few sources that contain the longest token
			String longest = Collections.max(words, Comparator.comparingInt(String::length));
			Map<String, String> sources = new TreeMap<>();
			CLASSES_BY_TOKEN.computeIfAbsent(longest, MainSources::containing)
				.forEach((name) -> sources.put(name, MainSources.BY_CLASS.get(name)));
			sources.putAll(changed);
			List<String> matches = new ArrayList<>();
			sources.forEach((name, text) -> pattern.matcher(text).results().forEach((match) -> matches.add(name)));
			assertThat(matches).as("classes with '%s'", this.ours).hasSize(1);
			String name = matches.get(0);
			changed.put(name, pattern.matcher(sources.get(name)).replaceFirst(Matcher.quoteReplacement(this.naive)));
		}

	}

	/**
	 * The main sources without comment lines, keyed by class name.
	 */
	private static final class MainSources {

		static final Map<String, String> BY_CLASS = read();

		static Set<String> containing(String token) {
			return BY_CLASS.entrySet()
				.stream()
				.filter((source) -> source.getValue().contains(token))
				.map(Map.Entry::getKey)
				.collect(Collectors.toSet());
		}

		private static Map<String, String> read() {
			return SourceTree
				.mainSources(List.of("vr-core", "vr-runtime", "vr-spring", "vr-groups",
						"integrations/vr-spring-boot-session"))
				.stream()
				.collect(Collectors.toMap(MainSources::className, MainSources::text));
		}

		private static String className(Path file) {
			return file.toString()
				.replace(File.separatorChar, '.')
				.replaceAll(".*\\.src\\.main\\.java\\.|\\.java$", "");
		}

		private static String text(Path file) {
			try {
				return Files.readString(file).replaceAll("(?m)^\\s*//.*$", "");
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
