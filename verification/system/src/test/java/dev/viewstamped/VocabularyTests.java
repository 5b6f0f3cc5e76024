package dev.viewstamped;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rejects words that have a standard term. See {@code docs/concepts.md}.
 */
@Tag("thorough")
class VocabularyTests {

	private static final Pattern TEXT_FILE = Pattern.compile(".*\\.(java|kt|md|xml|yaml|properties|sh)");

	/**
	 * Build output, and this test.
	 */
	private static final Pattern IGNORED = Pattern
		.compile("(.*/)?(target|node_modules|\\.git)/.*|.*/VocabularyTests.java");

	/** Matches a line break within a paragraph or a comment. */
	private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\n\\s*(\\*|//|#)?\\s*");

	private static final Pattern CAMEL_CASE = Pattern.compile("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|_");

	private static final Map<String, String> STANDARD_TERMS = Map.ofEntries(Map.entry("anew", "again"),
			Map.entry("mend(s|ed|ing)?", "fix"), Map.entry("cure[sd]?", "remedy"), Map.entry("worn out", "fatal error"),
			Map.entry("under way", "in flight, in progress"), Map.entry("st(and|ands|ood) still", "pause, stall"),
			Map.entry("whoever|somebody", "the name of the actor"),
			Map.entry("(each|every|all|other|three) cop(y|ies)(?! of)", "replica, instance"),
			Map.entry("(new|earlier|later) li(fe|ves)", "incarnation"), Map.entry("dial(s|led|ling|er)?", "connect"),
			Map.entry("strangers?", "unknown peer"), Map.entry("genesis", "bootstrap"),
			Map.entry("survey(s|ed)?", "election, overview"), Map.entry("census", "inventory"),
			Map.entry("lineage", "ancestry"));

	private static final Pattern REJECTED = Pattern.compile("\\b(" + String.join("|", STANDARD_TERMS.keySet()) + ")\\b",
			Pattern.CASE_INSENSITIVE);

	@Test
	void namesAndSentencesUseStandardTerms() throws IOException {
		List<String> violations = new ArrayList<>();
		try (Stream<Path> files = Files.walk(ROOT)) {
			for (Path file : files.filter(VocabularyTests::isChecked).toList()) {
				violationsIn(Files.readString(file)).forEach((violation) -> violations.add(file + ": " + violation));
			}
		}
		assertThat(violations).isEmpty();
	}

	@Test
	void wordsAreFoundInNamesAndAcrossLines() {
		assertThat(violationsIn("void whenWornOut() // one is under\n\t// way, amended")).containsExactly(
				"replace 'Worn Out' with: fatal error", "replace 'under way' with: in flight, in progress");
	}

	private static boolean isChecked(Path file) {
		String name = ROOT.relativize(file).toString().replace('\\', '/');
		return TEXT_FILE.matcher(name).matches() && !IGNORED.matcher(name).matches();
	}

	private static List<String> violationsIn(String text) {
		String words = CAMEL_CASE.matcher(LINE_BREAK.matcher(text).replaceAll(" ")).replaceAll(" ");
		return REJECTED.matcher(words)
			.results()
			.map(MatchResult::group)
			.map((word) -> "replace '" + word + "' with: " + standardTerm(word))
			.toList();
	}

	private static String standardTerm(String word) {
		return STANDARD_TERMS.entrySet()
			.stream()
			.filter((term) -> word.toLowerCase(Locale.ROOT).matches(term.getKey()))
			.findFirst()
			.orElseThrow()
			.getValue();
	}

}
