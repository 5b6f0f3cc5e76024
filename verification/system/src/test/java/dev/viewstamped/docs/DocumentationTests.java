package dev.viewstamped.docs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.SourceTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the examples, links and class names of all pages.
 */
class DocumentationTests {

	private static final Pattern CLASS_NAME = Pattern.compile("`(?:[a-z]+\\.)*([A-Z][a-z]\\w+)[`.(]");

	private static final Pattern PAGE_NAME = Pattern.compile("docs/[a-z/-]+\\.md");

	/** The part of a source file that an example may leave out. */
	private static final Pattern PREAMBLE = Pattern
		.compile("(?s)\\A((package|import) [^;]+;\\s+)*(/\\*\\*.*?\\*/\\s+)?");

	private static final Pattern KOTLIN_PREAMBLE = Pattern.compile("\\A((package|import) \\S+\\s+)*");

	private final List<Page> pages = Page.all();

	@Test
	void everyJavaBlockIsASourceFileInAPackageWithTests() {
		Path directory = Path.of("src/test/java/com/example");
		List<Path> tested = SourceTree.files(directory, "Tests.java").stream().map(Path::getParent).toList();
		// These examples run as processes, in LoginVerification
		Path logins = Path.of("../stacks/application/src/main/java/com/example/logins");
		// And these in BrokersVerification
		Path brokers = Path.of("../brokers/src/test/java/com/example/brokers/guide");
		List<String> sources = Stream
			.concat(SourceTree.files(directory, ".java").stream().filter((file) -> tested.contains(file.getParent())),
					Stream.of(logins, brokers).flatMap((examples) -> SourceTree.files(examples, ".java").stream()))
			.map(Page::read)
			.flatMap((source) -> Stream.of(source, PREAMBLE.matcher(source).replaceFirst("")))
			.toList();
		assertThat(Page.of("README.md").javaBlocks()).isNotEmpty();
		assertThat(this.pages).allSatisfy(
				(page) -> assertThat(page.javaBlocks()).as("Examples that differ from all files in %s", directory)
					.filteredOn((block) -> !sources.contains(block))
					.isEmpty());
	}

	@Test
	void everyKotlinBlockIsASourceFileInAPackageWithTests() {
		Path directory = Path.of("../values/src/test/kotlin/com/example");
		List<Path> tested = SourceTree.files(directory, "Tests.kt").stream().map(Path::getParent).toList();
		List<String> sources = SourceTree.files(directory, ".kt")
			.stream()
			.filter((file) -> tested.contains(file.getParent()))
			.map(Page::read)
			.flatMap((source) -> Stream.of(source, KOTLIN_PREAMBLE.matcher(source).replaceFirst("")))
			.toList();
		assertThat(Page.of("docs/guide/values.md").blocks("kotlin")).isNotEmpty();
		assertThat(this.pages).allSatisfy(
				(page) -> assertThat(page.blocks("kotlin")).as("Examples that differ from all files in %s", directory)
					.filteredOn((block) -> !sources.contains(block))
					.isEmpty());
	}

	@Test
	void relativeLinksResolve() {
		assertThat(Stream.concat(this.pages.stream(), Page.ofSample().stream())
			.flatMap((page) -> page.relativeLinks()
				.stream()
				.filter((link) -> !resolves(page, link))
				.map((link) -> page + " links to " + link)))
			.isEmpty();
	}

	@Test
	void pagesThatMessagesNameExist() {
		assertThat(SourceTree.mainSources(SourceTree.LIBRARY)
			.stream()
			.flatMap((file) -> PAGE_NAME.matcher(Page.read(file)).results())
			.map(MatchResult::group)).isNotEmpty()
			.allSatisfy((name) -> assertThat(SourceTree.ROOT.resolve(name)).exists());
	}

	@Test
	void brokenLinksAreDetected() {
		Page page = new Page("docs/new.md",
				"""
						# The `vr.read` method
						[a](#the-vrread-method) [b](#other) [c](operations/quota.md#sizing-the-heap) [d](README.md#none) [e](none.md)
						""");
		assertThat(page.relativeLinks()).filteredOn((link) -> !resolves(page, link))
			.containsExactly("#other", "README.md#none", "none.md");
	}

	@Test
	void indexListsEveryPage() {
		Page index = Page.of("docs/README.md");
		assertThat(this.pages).map(Page::name)
			.filteredOn((name) -> name.startsWith("docs/") && !name.equals(index.name()))
			.map((name) -> name.substring("docs/".length()))
			.isSubsetOf(index.relativeLinks());
	}

	@ParameterizedTest
	@ValueSource(strings = { "CONTRIBUTING.md", "docs/internals/architecture.md", "docs/internals/protocol.md",
			"docs/internals/protocol-deviations.md", "docs/internals/protocol-normal-operation.md",
			"docs/internals/protocol-state-transfer.md", "docs/internals/protocol-reads-and-time.md",
			"docs/internals/protocol-quorums.md", "docs/internals/protocol-membership.md",
			"docs/internals/protocol-new-groups.md", "docs/internals/protocol-transactions.md",
			"docs/internals/simulator.md" })
	void classesExist(String document) {
		List<String> sources = Stream
			.concat(SourceTree.LIBRARY.stream(), Stream.of("verification/simulator", "verification/system"))
			.flatMap((module) -> SourceTree.files(SourceTree.ROOT.resolve(module).resolve("src"), ".java").stream())
			.map((file) -> file.getFileName().toString())
			.toList();
		Stream<MatchResult> names = CLASS_NAME.matcher(Page.of(document).text()).results();
		assertThat(names.map((name) -> name.group(1)).filter((name) -> !sources.contains(name + ".java")))
			.as("unknown classes in %s", document)
			.isEmpty();
	}

	private static boolean resolves(Page page, String link) {
		String[] parts = link.split("#", 2);
		if (parts[0].isEmpty()) {
			return page.anchors().contains(parts[1]);
		}
		Path target = page.file().resolveSibling(parts[0]);
		return Files.exists(target)
				&& (parts.length == 1 || new Page(parts[0], Page.read(target)).anchors().contains(parts[1]));
	}

}
