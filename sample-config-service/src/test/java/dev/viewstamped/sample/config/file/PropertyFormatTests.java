package dev.viewstamped.sample.config.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PropertyFormat} and {@link PropertyTree}.
 */
class PropertyFormatTests {

	private static final List<String> KEYS = List.of("port", "hosts[0]", "hosts[1].name", "matrix[0][1]",
			"matrix[0][0]", "late[1]", "gap[0]", "gap[2]", "paths[/api/**]", "paths[a.b].c", "paths[].c", "level",
			"level.com", "level.com.acme", "level[0]", "list[0]", "list[0].name", "a..b", "a.", "a[0]b", "[0]", "a[b",
			"a]b", "a b", "#a:b=c", "!", "on", "1", "tab\tkey", "back\\slash", "late.x", "late", ".port");

	private static final List<String> VALUES = List.of("", "8080", "true", " blanks ", "#no comment", "a: b", "a=b",
			"C:\\temp\\new", "two\nlines\r\n", "- a", "'\"", "{}", "tab\t", "x".repeat(200) + " " + "y".repeat(200));

	@ParameterizedTest
	@EnumSource
	void writtenFileIsReadBackBySpringBoot(PropertyFormat format) throws IOException {
		Map<String, String> properties = new LinkedHashMap<>();
		for (int i = 0; i < KEYS.size(); i++) {
			properties.put(KEYS.get(i), VALUES.get(i % VALUES.size()));
		}
		assertThat(read(format, format.write(properties))).isEqualTo(properties);
	}

	@Test
	void indexedKeysFormListOnlyWithoutGaps() {
		SortedMap<String, String> properties = new TreeMap<>();
		for (int i = 0; i < 11; i++) {
			properties.put("a[" + i + "]", Integer.toString(i));
		}
		assertThat(PropertyFormat.JSON.write(properties))
			.isEqualTo("{\"a\":[\"0\",\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\"]}");
		properties.remove("a[3]");
		assertThat(PropertyFormat.JSON.write(properties)).startsWith("{\"a\":{\"[0]\":\"0\",\"[10]\":\"10\"");
	}

	private static SortedMap<String, String> read(PropertyFormat format, String file) throws IOException {
		PropertySourceLoader loader = (format == PropertyFormat.PROPERTIES) ? new PropertiesPropertySourceLoader()
				: new YamlPropertySourceLoader();
		SortedMap<String, String> properties = new TreeMap<>();
		for (PropertySource<?> source : loader.load("file",
				new ByteArrayResource(file.getBytes(StandardCharsets.UTF_8)))) {
			for (String name : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
				properties.put(name, String.valueOf(source.getProperty(name)));
			}
		}
		return properties;
	}

}
