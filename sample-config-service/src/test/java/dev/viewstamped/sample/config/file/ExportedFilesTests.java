package dev.viewstamped.sample.config.file;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.viewstamped.sample.config.store.ConfigEntry;
import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.web.ApiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ExportedFiles}, with random sources made of awkward parts.
 */
class ExportedFilesTests {

	private static final List<String> KEY_PARTS = List.of("a", "a", "b", ".", ".", ".a", ".b", "[0]", "[0]", "[1]",
			"[3]", "[01]", "[x.y]", "[]", "[", "]", " ", "on", "404", "~", "<<", "#", "!", "=", ":", "\\", "é", "😀",
			"\n", "\t", "\u0001", "---", "'", "\"", "a.".repeat(30));

	/** An import refuses or evaluates these in other files. */
	private static final List<String> RESERVED_KEYS = List.of("spring.profiles.active", "spring.profiles[0]",
			"spring.config.activate.on-cloud-platform", "spring.config.activate.on-profile", "spring.config.import");

	private static final List<String> VALUE_PARTS = List.of("", "on", "010", "1.10", "1:30", "~", "null", "0x1F", "1e3",
			"2026-01-01", " ", "  x", "é", "日本", "😀", "${a:b}", "{cipher}", "{plain}", "{vr:k}", "\n", "\r", "\t",
			"\f", "\0", "\u007f", "\u0085", "\u00a0", "\u2028", "\uFEFF", "\uFFFF", "\\", "\\u", "#", "#---", "---",
			": ", "- ", "'", "\"", "[]", "{}", "*a", "&a", "!", "=", "<<", ",", "yes", "1_000", ".inf", "0o7", "|",
			"? ", "...", "%", "😀".repeat(700));

	private static final List<String> NAMES = List.of("a", "A", "a-b", "b", "b-dev", "dev", "default", "application",
			"application-a", "é x", ".a", "..", "a.yml", "-", ".git", "__MACOSX", "𝒜".repeat(250));

	private final ExportedFiles exported = new ExportedFiles(TestFiles.LIMITS);

	@ParameterizedTest
	@EnumSource
	void fileIsReadBackIdentically(PropertyFormat format) {
		SourceName name = new SourceName("shop", "prod");
		for (int seed = 0; seed < Integer.getInteger("export.seeds", 300); seed++) {
			Map<String, String> values = randomValues(new Random(seed));
			if (format == PropertyFormat.PROPERTIES) {
				values.keySet().removeIf((key) -> key.endsWith("[]") || !key.equals(key.trim()));
			}
			if (format == PropertyFormat.JSON) {
				values.keySet().removeAll(RESERVED_KEYS);
			}
			byte[] file = this.exported.file(listing(name, values), format);
			assertThat(valuesOf(ImportedFiles.ofFile(name, format, file, null, TestFiles.LIMITS))).as("seed %s", seed)
				.isEqualTo(Map.of(name, List.copyOf(values.entrySet())));
		}
	}

	@Test
	void archiveIsReadBackIdentically() {
		for (int seed = 0; seed < 40; seed++) {
			Random random = new Random(seed);
			Map<SourceName, Map<String, String>> sources = new TreeMap<>();
			sources.put(new SourceName("a", "b"), randomValues(random));
			sources.put(SourceName.defaultsOf("a-b"), randomValues(random));
			for (int i = 0; i < 6; i++) {
				sources.put(new SourceName(randomText(random, NAMES, 1), randomText(random, NAMES, 1)),
						randomValues(random));
			}
			byte[] zip = this.exported.archive(
					sources.entrySet().stream().map((source) -> listing(source.getKey(), source.getValue())).toList());
			Map<SourceName, Object> expected = new TreeMap<>();
			sources.forEach((name, values) -> expected.put(name, List.copyOf(values.entrySet())));
			assertThat(valuesOf(ImportedFiles.ofArchive(zip, List.of(), (name) -> true, null, TestFiles.LIMITS)))
				.as("seed %s", seed)
				.isEqualTo(expected);
		}
	}

	@Test
	void keysAreNestedWhereThatKeepsTheirOrder() {
		assertThat(this.exported.file(listing(new SourceName("shop", "prod"), inOrder("a.c[0]", "a.b", "d", "a.a")),
				PropertyFormat.YAML))
			.asString(StandardCharsets.UTF_8)
			.isEqualTo("# source: shop/prod\na:\n  c:\n  - 'on'\n  b: 'on'\nd: 'on'\na.a: 'on'\n");
	}

	@Test
	void keyThatPropertiesCannotExpressIsRefused() {
		assertThatExceptionOfType(ApiException.class)
			.isThrownBy(() -> this.exported.file(listing(SourceName.defaultsOf("shop"), Map.of("a[]", "1")),
					PropertyFormat.PROPERTIES))
			.withMessageContaining("format=yaml");
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.profiles.active", "spring.config.activate.on-profile" })
	void reservedKeyIsRefusedInJson(String key) {
		assertThatExceptionOfType(ApiException.class)
			.isThrownBy(() -> this.exported.file(listing(SourceName.defaultsOf("shop"), Map.of(key, "dev")),
					PropertyFormat.JSON))
			.withMessageContaining("format=yaml");
	}

	@ParameterizedTest
	@CsvSource({ "max-files,1", "max-values,3", "max-size,100B", "max-expanded-size,30B" })
	void archiveBeyondTheLimitsOfAnImportIsRefused(String property, String limit) {
		List<ConfigListing> listings = List.of(listing(SourceName.defaultsOf("a"), inOrder("a", "b")),
				listing(SourceName.defaultsOf("b"), inOrder("a", "b")));
		assertThatExceptionOfType(ApiException.class)
			.isThrownBy(() -> new ExportedFiles(TestFiles.limits(property, limit)).archive(listings))
			.withMessageContainingAll("config.import." + property, "'only'");
	}

	private static Map<String, String> inOrder(String... keys) {
		Map<String, String> values = new LinkedHashMap<>();
		List.of(keys).forEach((key) -> values.put(key, "on"));
		return values;
	}

	private static Map<String, String> randomValues(Random random) {
		Map<String, String> values = new LinkedHashMap<>();
		for (int i = random.nextInt(6); i > 0; i--) {
			values.put(
					(random.nextInt(20) == 0) ? randomText(random, RESERVED_KEYS, 1) : randomText(random, KEY_PARTS, 4),
					randomText(random, VALUE_PARTS, 3));
		}
		return values;
	}

	private static String randomText(Random random, List<String> parts, int maxParts) {
		return random.ints(1 + random.nextInt(maxParts), 0, parts.size())
			.mapToObj(parts::get)
			.collect(Collectors.joining());
	}

	private static ConfigListing listing(SourceName name, Map<String, String> values) {
		Map<String, ConfigEntry> entries = new TreeMap<>();
		values.forEach((key, value) -> entries.put(key, new ConfigEntry(name.application(), name.profile(), key, value,
				1, 1, null, Instant.EPOCH, null, null, entries.size())));
		return new ConfigListing(name.application(), name.profile(), 1, entries);
	}

	private static Map<SourceName, List<Map.Entry<String, String>>> valuesOf(ImportedFiles files) {
		Map<SourceName, List<Map.Entry<String, String>>> sources = new TreeMap<>();
		files.sources().forEach((name, properties) -> {
			List<Map.Entry<String, String>> values = new ArrayList<>();
			properties.forEach((key, property) -> {
				assertThat(property.value()).doesNotStartWith("{cipher}").isEqualTo(property.written());
				values.add(Map.entry(key, CipherValues.plainValue(property)));
			});
			sources.put(name, values);
		});
		return sources;
	}

}
