package dev.viewstamped.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static dev.viewstamped.SourceTree.ROOT;
import static dev.viewstamped.SourceTree.files;

/**
 * A Markdown file of this repository.
 *
 * @param name the path from the root of the repository
 * @param text the content
 */
public record Page(String name, String text) {

	private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```$");

	private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");

	private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");

	private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

	static Page of(String name) {
		return new Page(name, read(ROOT.resolve(name)));
	}

	static List<Page> all() {
		Stream<String> reference = files(ROOT.resolve("docs"), ".md").stream()
			.map((file) -> ROOT.relativize(file).toString().replace('\\', '/'));
		return Stream.concat(Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", "k8s/README.md",
				"sample-booking/README.md", "verification/README.md", "verification/benchmark/README.md",
				"k8s/e2e/README.md"), reference)
			.map(Page::of)
			.toList();
	}

	/**
	 * Return the pages of the configuration service, whose listings have their own tests.
	 */
	static List<Page> ofSample() {
		Path sample = ROOT.resolve("sample-config-service");
		return Stream.concat(Stream.of(sample.resolve("README.md")), files(sample.resolve("docs"), ".md").stream())
			.map((file) -> of(ROOT.relativize(file).toString()))
			.toList();
	}

	public static String read(Path file) {
		try {
			return Files.readString(file).replace("\r\n", "\n");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	Path file() {
		return ROOT.resolve(this.name);
	}

	List<String> javaBlocks() {
		return blocks("java");
	}

	List<String> blocks(String language) {
		return BLOCK.matcher(this.text)
			.results()
			.filter((block) -> block.group(1).equals(language))
			.map((block) -> block.group(2))
			.toList();
	}

	static List<String> inlineCode(String text) {
		return INLINE_CODE.matcher(text).results().map((code) -> code.group(1)).toList();
	}

	List<String> relativeLinks() {
		return LINK.matcher(INLINE_CODE.matcher(prose()).replaceAll(""))
			.results()
			.map((link) -> link.group(1))
			.filter((target) -> !target.contains("://"))
			.toList();
	}

	/**
	 * Return the anchors that GitHub derives from the headings.
	 */
	Set<String> anchors() {
		Set<String> anchors = new HashSet<>();
		HEADING.matcher(prose()).results().forEach((heading) -> {
			String anchor = heading.group(1)
				.toLowerCase(Locale.ROOT)
				.replaceAll("[^\\p{L}\\p{N} _-]", "")
				.replace(' ', '-');
			String unique = anchor;
			for (int repetition = 1; !anchors.add(unique); repetition++) {
				unique = anchor + "-" + repetition;
			}
		});
		return anchors;
	}

	private String prose() {
		return BLOCK.matcher(this.text).replaceAll("");
	}

	@Override
	public String toString() {
		return this.name;
	}

}
