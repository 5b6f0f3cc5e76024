package dev.viewstamped.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.SourceTree;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Generates {@code docs/reference/properties.md} from the configuration metadata, and
 * fails if the file differs. With {@code -Ddocs.update}, it writes the file instead.
 */
class PropertyReferenceTests {

	private static final String UPDATE = "mvn -pl verification/system -am test -Dtest=PropertyReferenceTests -Ddocs.update";

	private static final String INTRODUCTION = """
			<!-- Generated from the Javadoc of the properties. To update it, run: %s -->

			# Properties

			This page lists all properties of the library. [The recommended setup](../to-production.md) picks out the important ones, and
			[the required settings](../operations/members.md#required-settings) need care in a running group. The classes that they are bound to are in
			`dev.viewstamped.autoconfigure`, or in the package `autoconfigure` of their integration.
			"""
		.formatted(UPDATE);

	private static final Map<String, String> TYPE_NAMES = Map.of("java.util.List<java.lang.String>", "List of strings",
			"java.util.Set<java.lang.String>", "Set of strings");

	@Test
	void referenceMatchesTheMetadata() throws IOException {
		Path file = SourceTree.ROOT.resolve("docs/reference/properties.md");
		String reference = generate(SourceTree.LIBRARY.stream()
			.map((module) -> SourceTree.ROOT.resolve(module)
				.resolve("target/classes/META-INF/spring-configuration-metadata.json"))
			.filter(Files::exists)
			.map((metadata) -> JsonMapper.shared().readTree(Page.read(metadata)))
			.toList());
		if (Boolean.getBoolean("docs.update")) {
			Files.writeString(file, reference);
		}
		assertThat(Page.read(file)).as("To update the reference, run: %s", UPDATE).isEqualTo(reference);
	}

	private static String generate(List<JsonNode> metadata) {
		List<JsonNode> groups = sorted(metadata, "groups");
		StringBuilder page = new StringBuilder(INTRODUCTION);
		for (JsonNode group : groups) {
			page.append("\n## `%s`\n\nBound to `%s`.\n\n".formatted(name(group),
					ClassUtils.getShortName(group.path("type").asString())));
			page.append("| Property | Type | Default | Description |\n|---|---|---|---|\n");
			sorted(metadata, "properties").stream()
				.filter((property) -> groupOf(property, groups) == group)
				.forEach((property) -> page.append(row(property)));
		}
		return page.toString();
	}

	/**
	 * Sort by name, with the properties of Spring Boot's endpoint after those of the
	 * library.
	 */
	private static List<JsonNode> sorted(List<JsonNode> metadata, String section) {
		return metadata.stream()
			.flatMap((module) -> module.path(section).valueStream())
			.sorted(Comparator.comparing((JsonNode item) -> !name(item).startsWith("vr"))
				.thenComparing(PropertyReferenceTests::name))
			.toList();
	}

	private static JsonNode groupOf(JsonNode property, List<JsonNode> groups) {
		return groups.stream()
			.filter((group) -> name(property).startsWith(name(group) + "."))
			.max(Comparator.comparingInt((group) -> name(group).length()))
			.orElseThrow();
	}

	private static String row(JsonNode property) {
		String defaultValue = property.has("defaultValue") ? "`" + property.path("defaultValue").asString() + "`" : "";
		String description = property.path("description").asString().replace("|", "\\|").replace("<", "&lt;");
		return "| `%s` | %s | %s | %s |\n".formatted(name(property), type(property.path("type").asString()),
				defaultValue, description);
	}

	private static String type(String name) {
		if (TYPE_NAMES.containsKey(name)) {
			return TYPE_NAMES.get(name);
		}
		if (name.startsWith("java.util.Map<")) {
			return "Map of `" + type(name.substring(name.indexOf(',') + 1, name.length() - 1)) + "`";
		}
		Class<?> type = ClassUtils.resolveClassName(name, null);
		if (!type.isEnum()) {
			return type.getSimpleName();
		}
		return Stream.of(type.getEnumConstants())
			.map((constant) -> "`" + constant.toString().toLowerCase(Locale.ROOT).replace('_', '-') + "`")
			.collect(Collectors.joining(", ", "`" + type.getSimpleName() + "`: ", ""));
	}

	private static String name(JsonNode item) {
		return item.path("name").asString();
	}

}
