package dev.viewstamped.docs;

import java.util.List;
import java.util.regex.Pattern;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.SourceTree;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the reference of messages and conditions quotes messages that exist.
 */
class TroubleshootingTests {

	/** Matches the seam between two concatenated string literals. */
	private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

	private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(/?\\*|//).*$");

	private final Page messages = Page.of("docs/reference/troubleshooting.md");

	@Test
	void everyMessageOccursInTheSources() {
		List<String> sources = SourceTree.mainSources(SourceTree.LIBRARY)
			.stream()
			.map((file) -> COMMENT.matcher(Page.read(file)).replaceAll(""))
			.map((code) -> CONCATENATION.matcher(code).replaceAll(""))
			.toList();
		List<String> quotations = this.messages.text()
			.lines()
			.filter((line) -> line.startsWith("| `"))
			.flatMap((row) -> Page.inlineCode(row.split("\\|")[1]).stream())
			.toList();
		assertThat(quotations).isNotEmpty()
			.filteredOn((message) -> sources.stream().noneMatch((source) -> containsInOrder(source, message)))
			.as("Messages that no class contains")
			.isEmpty();
	}

	@Test
	void everyConditionIsExplained() {
		assertThat(GroupCondition.Code.values())
			.allSatisfy((code) -> assertThat(this.messages.text()).contains("| `" + code.label() + "` |"));
	}

	private static boolean containsInOrder(String source, String message) {
		int position = 0;
		for (String fragment : message.split("…")) {
			position = source.indexOf(fragment, position);
			if (position < 0) {
				return false;
			}
			position += fragment.length();
		}
		return true;
	}

}
