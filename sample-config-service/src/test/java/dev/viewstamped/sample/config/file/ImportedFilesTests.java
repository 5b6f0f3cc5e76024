package dev.viewstamped.sample.config.file;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.web.ApiException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ImportedFiles} and the classes that parse its input.
 */
class ImportedFilesTests {

	private static final String ON_PROFILE = "---\nspring.config.activate.on-profile: ";

	@Test
	void yamlIsFlattenedAsSpringBootDoes() {
		ImportedFiles files = file(PropertyFormat.YAML, """
				a: [on, 010, 1.10, 1:30, ~, [], {}, '010', 8080, 2026-01-01]
				errors:
				  404: missing
				base: &base {x: 1, y: 2}
				copy:
				  <<: *base
				  y: 3
				""");
		assertThat(files.sources().values().iterator().next().values())
			.filteredOn((property) -> !property.written().equals(property.value()))
			.extracting((property) -> property.written() + ">" + property.value())
			.containsExactly("on>true", "010>8", "1.10>1.1", "1:30>90", "~>", "[]>", "{}>");
		assertThat(entries(files)).contains("shop/default/errors[404]=missing", "shop/default/copy.x=1",
				"shop/default/copy.y=3");
		assertThat(files.warnings()).extracting(Warning::key).containsExactly("errors.404");
	}

	@Test
	void jsonKeepsTheSpellingOfNumbers() {
		assertThat(entries(file(PropertyFormat.JSON,
				"{\t\"a\":{\"b\":[1.10,{\"c\":true}],\"[x.y]\":\"\\/\"},\"n\":null,\"e\":[]}")))
			.containsExactly("shop/default/a.b[0]=1.10", "shop/default/a.b[1].c=true", "shop/default/a[x.y]=/",
					"shop/default/n=", "shop/default/e=");
	}

	@Test
	void propertiesAreLatin1UnlessTheUserOrAByteOrderMarkSaysOtherwise() {
		ImportedFiles files = file(PropertyFormat.PROPERTIES, "a=é");
		assertThat(entries(files)).containsExactly("shop/default/a=Ã©");
		assertThat(files.warnings()).singleElement().asString().contains("charset=UTF-8");
		assertThat(entries(file(PropertyFormat.PROPERTIES, "\uFEFFa=é"))).containsExactly("shop/default/a=é");
		assertThat(entries(ImportedFiles.ofArchive(TestFiles.zip("shop.properties", "a=é"), List.of(), (name) -> true,
				StandardCharsets.UTF_8, TestFiles.LIMITS)))
			.containsExactly("shop/default/a=é");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			YAML       | a: 1;b: hunter2: x                          | line 2, column 11: this is not valid YAML
			YAML       | a: *hunter2                                 | line 1, column 4: this is not valid YAML
			YAML       | a: !hunter2 x                               | line 1, column 4: the value has a tag
			YAML       | a: !!int hunter2                            | does not fit its YAML type
			YAML       | a: {cipher}hunter2                          | line 1, column 12: this is not valid YAML
			YAML       | a=hunter2                                   | line 1, column 1: a YAML document must be a map
			YAML       | a: hunter2;a: hunter2                       | line 2, column 4: the key is defined twice
			YAML       | a: {b: hunter2};a: {c: 1}                   | line 2, column 1: the key is defined twice
			YAML       | a: {b: hunter2};a.b: 1                      | line 2, column 6: the key is defined twice
			YAML       | spring.config.activate.on-profile: a & !eu  | the profile expression 'a & !eu'
			YAML       | spring.config.activate.on-cloud-platform: x | on-cloud-platform fits no profile
			YAML       | spring: {profiles: {active: [dev]}}         | spring.profiles.active keeps clients
			YAML       | spring.profiles: dev                        | Use spring.config.activate.on-profile
			PROPERTIES | a=hunter2;b=1;a=hunter2                     | line 3, column 3: the key is defined twice
			PROPERTIES | a=1;b=hunter2\\users                        | line 2, column 10: '\\u' must be followed
			PROPERTIES | a=hunter2\\ud800                            | half of a surrogate pair
			JSON       | {"a":;hunter2}                              | line 2, column 1: this is not valid JSON
			JSON       | {"a":"hunter2"                              | this is not valid JSON
			JSON       | {"a":{"b":"hunter2"},"a":{"c":1}}           | the key is defined twice
			JSON       | ["hunter2"]                                 | must be an object
			JSON       | [{"key":"a","value":"hunter2"}]             | as Apollo exports
			PROPERTIES | [{"key":"a","value":"hunter2"}]             | as Apollo exports
			JSON       | {} {"a":"hunter2"}                          | must be a single object
			JSON       | {"":"hunter2"}                              | a key must have 1 to 250
			""")
	void badFileIsRefusedWithoutQuotingIt(PropertyFormat format, String lines, String problem) {
		assertRefused(() -> file(format, lines.replace(';', '\n')), problem).withMessageNotContaining("hunter2")
			.withNoCause();
	}

	@Test
	void bytesThatAreNotTextAreRefused() {
		assertRefused(
				() -> ImportedFiles.ofFile(SourceName.defaultsOf("shop"), PropertyFormat.YAML,
						"a: 1\nb: é!".getBytes(StandardCharsets.ISO_8859_1), null, TestFiles.LIMITS),
				"line 2, column 4: the text is not valid UTF-8");
		assertRefused(() -> file(PropertyFormat.PROPERTIES, "a\0=\0"), "this is not a text");
	}

	@Test
	void hyphensAreResolvedFromTheOtherFilesAndShown() {
		byte[] zip = TestFiles.zip(Stream
			.of("application-eu-west", "order-service", "order-service-dev", "order-service-blue", "order",
					"shop-eu-west", "shop", "shop-api", "mail-relay")
			.flatMap((stem) -> Stream.of(stem + ".yml", ""))
			.toArray(String[]::new));
		ImportedFiles guessed = directory(zip);
		assertThat(guessed.sources().keySet()).map(String::valueOf)
			.containsExactlyInAnyOrder("application/eu-west", "order-service/default", "order-service/dev",
					"order-service/blue", "order/default", "shop/eu-west", "shop/default", "shop/api",
					"mail-relay/default");
		assertThat(guessed.warnings()).extracting(Warning::file).hasSize(6).contains("shop-api.yml");
		ImportedFiles declared = directory(zip, "shop-api", "mail");
		assertThat(declared.sources().keySet()).map(String::valueOf).contains("shop-api/default", "mail/relay");
		assertThat(declared.warnings()).hasSize(4);
	}

	@Test
	void filesAndDocumentsHaveThePrecedenceOfTheConfigServer() {
		ImportedFiles files = directory(TestFiles.zip("shop.properties",
				"a=properties\nlist[0]=properties\n#---\nspring.config.activate.on-profile=qa\na=qa", "shop.yml",
				"a: yml\nb: yml\nlist: [1, 2]\n" + ON_PROFILE
						+ "[dev, test]\nc: document\nd: document\ne: document\n---\nf: later",
				"shop.yaml", "a: yaml\nb: yaml\nc: yaml", "shop-dev.yaml", "c: file"));
		assertThat(entries(files)).containsExactly("shop/default/a=properties", "shop/default/list[0]=properties",
				"shop/default/f=later", "shop/default/b=yml", "shop/default/c=yaml", "shop/dev/c=file",
				"shop/dev/d=document", "shop/dev/e=document", "shop/qa/a=qa", "shop/test/c=document",
				"shop/test/d=document", "shop/test/e=document");
	}

	@Test
	void profileThatALaterDocumentOverridesIsRefused() {
		assertRefused(() -> file(PropertyFormat.YAML, ON_PROFILE + "prod\nmaxSize: 1\n---\nmax-size: 2"),
				"line 3, column 10: the key 'maxSize' is set for a profile");
	}

	@ParameterizedTest
	@CsvSource({ "PROPERTIES,UTF-8", "PROPERTIES,UTF-16LE", "YAML,UTF-16LE", "YAML,UTF-16BE", "JSON,UTF-16LE" })
	void byteOrderMarkOverridesTheCharset(PropertyFormat format, Charset saved) {
		byte[] content = ("\uFEFF" + format.write(Map.of("a", "é"))).getBytes(saved);
		assertThat(entries(ImportedFiles.ofFile(SourceName.defaultsOf("shop"), format, content,
				StandardCharsets.ISO_8859_1, TestFiles.LIMITS)))
			.containsExactly("shop/default/a=é");
	}

	@Test
	void overriddenSpellingIsRefusedIfAPlaceholderNeedsIt() {
		assertRefused(() -> file(PropertyFormat.YAML, "maxSize: 1\nlimit: ${maxSize:0}\n---\nmax-size: 2").sources(),
				"the key 'maxSize' is overridden by 'max-size'");
		assertThat(entries(file(PropertyFormat.YAML, "max-size: 1\nlimit: ${max-size}\n---\nmaxSize: 2")))
			.containsExactly("shop/default/maxSize=2", "shop/default/limit=${max-size}");
	}

	@Test
	void overriddenKeyOfAMapDoesNotReplaceItsLaterValue() {
		assertThat(entries(file(PropertyFormat.YAML, "m.eu: c\n---\nm.EU: a\nm.eu: b")))
			.containsExactly("shop/default/m.EU=a", "shop/default/m.eu=b");
	}

	@Test
	void overriddenKeyOfAMapGetsTheWholeLaterList() {
		assertThat(entries(file(PropertyFormat.YAML, "m.EU: [a, b, c]\n---\nm.eu: [x, y]"))).containsExactly(
				"shop/default/m.eu[0]=x", "shop/default/m.eu[1]=y", "shop/default/m.EU[0]=x", "shop/default/m.EU[1]=y");
	}

	@Test
	void precedenceThatCannotBeKeptIsShown() {
		ImportedFiles files = directory(
				TestFiles.zip("application.yml", ON_PROFILE + "dev\na: 1", "application-dev.yml", "b: 1", "shop.yml",
						"a: 2\n" + ON_PROFILE + "dev\nb: 2\nc: 2", "mail-default.yml", "spring.profiles.include: x"));
		assertThat(files.warnings()).extracting(Warning::key)
			.contains("b", "spring.profiles.include")
			.doesNotContain("a", "c");
		assertThat(files.warnings()).extracting(Warning::message).contains(ImportedFiles.DEFAULT_PROFILE_WARNING);
		assertRefused(() -> directory(TestFiles.zip("shop-dev.yml", ON_PROFILE + "eu\na: 1")),
				"'shop-dev.yml', line 2");
	}

	@Test
	void topFolderIsEnteredAndOtherFilesAreSkipped() {
		ImportedFiles files = directory(
				TestFiles.zip("repo-main/", "", "repo-main/shop.yml", "a: 1", "repo-main/README.md", "x",
						"repo-main/.git/HEAD", "x", "repo-main/.git/config", "x", "repo-main/.gitlab-ci.yml", "a: 1",
						"repo-main/old/mail.yml", "a: 1", "__MACOSX/repo-main/._shop.yml", "x"));
		assertThat(entries(files)).containsExactly("shop/default/a=1");
		assertThat(files.warnings()).extracting(Warning::file)
			.containsExactlyInAnyOrder("repo-main/README.md", "repo-main/.git/", "repo-main/.gitlab-ci.yml",
					"repo-main/old/mail.yml", "__MACOSX/");
		assertRefused(() -> directory(TestFiles.zip("README.md", "x")), "has no .properties");
		assertRefused(() -> directory(TestFiles.zip("shop (1).yml", "a: 1")),
				"'shop (1).yml': the application and the profile");
	}

	@Test
	void archiveThatIsCutOffOrChangedIsRefused() {
		byte[] zip = TestFiles.zip("a.yml", "a: 1", "b.yml", "b: 2");
		for (int length = 1; length < zip.length; length++) {
			byte[] start = Arrays.copyOf(zip, length);
			assertRefused(() -> directory(start), "damaged");
		}
		zip[37] ^= 1;
		assertRefused(() -> directory(zip), "damaged");
	}

	@Test
	void boundsAreNamedInTheRefusal() {
		assertBounded("max-files", "1", "a.yml", "", "b.yml", "");
		assertBounded("max-size", "10B", "a.yml", "a: 1234567890");
		assertBounded("max-expanded-size", "100B", "a.yml", "", "README.md", "x".repeat(101));
		assertBounded("max-expanded-size", "60B", "a.yml", "a: &a " + "x".repeat(30) + "\nb: *a\nc: *a");
		assertBounded("max-line-length", "30KB", "a.yml", "a: %1$s\nb: %1$s".formatted("x".repeat(20_000)));
		assertBounded("max-line-length", "30KB", "a.yml", "# source: a/default\na: " + "x".repeat(40_000));
		assertBounded("max-depth", "2", "a.yml", "a: {b: {c: 1}}");
		assertBounded("max-depth", "2", "a.yml", "a: &a {b: 1}\nc: {d: *a}");
		assertBounded("max-values", "10", "a.yml", "a: &a [1, 2, 3]\nb: *a\nc: *a");
		assertBounded("max-values", "3", "a.properties", "a=1\nb=2", "b.properties", "a=1\nb=2");
		assertRefused(
				() -> ImportedFiles.ofFile(SourceName.defaultsOf("shop"), PropertyFormat.JSON,
						"{\"a\":[[1]]}".getBytes(StandardCharsets.UTF_8), null, TestFiles.limits("max-depth", "2")),
				"config.import.max-depth");
	}

	private static void assertBounded(String property, String limit, String... files) {
		assertThat(directory(TestFiles.zip(files)).sources()).isNotEmpty();
		assertRefused(() -> ImportedFiles.ofArchive(TestFiles.zip(files), List.of(), (name) -> true, null,
				TestFiles.limits(property, limit)), "config.import." + property);
	}

	private static ThrowableAssertAlternative<ApiException> assertRefused(ThrowingCallable call, String problem) {
		return assertThatExceptionOfType(ApiException.class).isThrownBy(call).withMessageContaining(problem);
	}

	private static ImportedFiles file(PropertyFormat format, String content) {
		return ImportedFiles.ofFile(SourceName.defaultsOf("shop"), format, content.getBytes(StandardCharsets.UTF_8),
				null, TestFiles.LIMITS);
	}

	private static ImportedFiles directory(byte[] zip, String... applications) {
		return ImportedFiles.ofArchive(zip, List.of(applications), (name) -> true, null, TestFiles.LIMITS);
	}

	private static List<String> entries(ImportedFiles files) {
		List<String> entries = new ArrayList<>();
		files.sources()
			.forEach((source, properties) -> properties
				.forEach((key, property) -> entries.add(source + "/" + key + "=" + property.value())));
		return entries;
	}

}
