package dev.viewstamped.sample.config.cloud;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.cloud.CloudEnvironment.PropertySource;
import dev.viewstamped.sample.config.store.InvalidNameException;
import dev.viewstamped.sample.config.web.ApiException;
import org.junit.jupiter.api.Test;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link EffectiveProperties}.
 */
class EffectivePropertiesTests {

	@Test
	void highestPrecedenceSourceWins() {
		assertThat(merge(Map.of("a", "1"), Map.of("a", "2", "b", "2"), Map.of("b", "3", "c", "3")))
			.isEqualTo(Map.of("a", "1", "b", "2", "c", "3"));
	}

	@Test
	void listIsNotMergedAcrossSources() {
		assertThat(merge(Map.of("a[0].x", "1"), Map.of("a[0].x", "2", "a[0].y", "2", "a[1].x", "2")))
			.isEqualTo(Map.of("a[0].x", "1"));
		assertThat(merge(Map.of("a", "1,2"), Map.of("a[0]", "2"))).isEqualTo(Map.of("a", "1,2"));
		assertThat(merge(Map.of("a[0]", "1"), Map.of("a", "2"))).isEqualTo(Map.of("a[0]", "1"));
	}

	@Test
	void placeholderFindsAnotherSpelling() {
		assertThat(resolve(Map.of("maxSize", "2", "limit", "${max-size}"))).containsEntry("limit", "2");
	}

	@Test
	void keysOfAMapThatDifferInCaseAreBothKept() {
		assertThat(merge(Map.of("m.EU", "a"), Map.of("m.eu", "c"))).isEqualTo(Map.of("m.EU", "a", "m.eu", "a"));
		Map<String, String> both = Map.of("m.EU", "a", "m.eu", "b");
		assertThat(merge(both, Map.of("m.EU", "c", "m.eu", "c"))).isEqualTo(both);
	}

	@Test
	void keysOfAMapThatDifferInCaseHaveTheSameList() {
		assertThat(merge(Map.of("m.eu[0]", "x", "m.eu[1]", "y"), Map.of("m.EU", "a,b,c")))
			.isEqualTo(Map.of("m.eu[0]", "x", "m.eu[1]", "y", "m.EU[0]", "x", "m.EU[1]", "y"));
		assertThat(merge(Map.of("m.eu", "x,y"), Map.of("m.EU[0]", "a")))
			.isEqualTo(Map.of("m.eu", "x,y", "m.EU", "x,y"));
	}

	@Test
	void keyIsNotCopiedFromItsOwnSource() {
		assertThat(merge(Map.of("m.eu[404]", "x"), Map.of("m.EU[404]", "y", "m.eu", "z")))
			.isEqualTo(Map.of("m.eu[404]", "x", "m.EU[404]", "x", "m.eu", "z"));
	}

	@Test
	void overriddenListAddsNoKeyToAnElement() {
		assertThat(merge(Map.of("a[0].eu", "x"), Map.of("a[0].EU", "y"))).isEqualTo(Map.of("a[0].eu", "x"));
	}

	@Test
	void numberOfSpellingsIsLimited() {
		Map<String, String> spellings = Stream
			.of("Abcd", "aBcd", "abCd", "abcD", "ABcd", "AbCd", "AbcD", "aBCd", "ABCD")
			.collect(Collectors.toMap((key) -> "m." + key, (_) -> "2"));
		assertThatExceptionOfType(InvalidNameException.class).isThrownBy(() -> merge(Map.of("m.abcd", "1"), spellings))
			.withMessage("The key 'm.abcd' overrides more than 8 other spellings of its name. Use one spelling");
	}

	@Test
	void mapIsMerged() {
		assertThat(merge(Map.of("a[0]", "1"), Map.of("a[0]", "2", "a[5]", "2")))
			.isEqualTo(Map.of("a[0]", "1", "a[5]", "2"));
		assertThat(merge(Map.of("a[404]", "1", "a.名", "1"), Map.of("a[500]", "2", "a.前", "2"))).hasSize(4);
		assertThat(merge(Map.of("a[/x]", "1"), Map.of("a[/x]", "2", "a[/y]", "2")))
			.isEqualTo(Map.of("a[/x]", "1", "a[/y]", "2"));
	}

	@Test
	void placeholdersAreResolvedWherePossible() {
		assertThat(resolve(Map.of("host", "db", "url", "//${host}:${port:5432}/${name}", "literal", "\\${host}")))
			.isEqualTo(Map.of("host", "db", "url", "//db:5432/${name}", "literal", "${host}"));
	}

	@Test
	void circularPlaceholdersAreRejected() {
		assertThatExceptionOfType(ApiException.class).isThrownBy(() -> resolve(Map.of("a", "${b}", "b", "${a}")))
			.satisfies((ex) -> assertThat(ex.getStatusCode()).isEqualTo(HttpStatus.BAD_REQUEST))
			.withMessageMatching(".*The placeholders of '[ab]' cannot be resolved.*")
			.withMessageNotContaining("${")
			.withNoCause();
	}

	@Test
	void secretIsSubstitutedButNotResolved() {
		String secret = "$1 ${host} \\${x} ${password}";
		assertThat(resolve(Map.of("host", "db", "password", secret, "url", "${password}@${host}", "copy", "${url}"),
				"password"))
			.isEqualTo(Map.of("host", "db", "password", secret, "url", secret + "@db", "copy", secret + "@db"));
	}

	@Test
	void growthIsLimited() {
		assertThatExceptionOfType(ApiException.class)
			.isThrownBy(() -> resolve(Map.of("a", "${b}".repeat(9), "b", "x".repeat(1024 * 1024))))
			.withMessageContaining("would grow");
	}

	@SafeVarargs
	@SuppressWarnings("varargs")
	private static Map<String, String> merge(Map<String, String>... sources) {
		return new EffectiveProperties(
				Stream.of(sources).map((source) -> new PropertySource("a", source, Set.of())).toList())
			.unresolved();
	}

	private static Map<String, String> resolve(Map<String, String> properties, String... secretKeys) {
		return new EffectiveProperties(List.of(new PropertySource("a", properties, Set.of(secretKeys)))).resolved();
	}

}
