package dev.viewstamped.sample.config.file;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import dev.viewstamped.sample.config.web.ApiException;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.MediaType;

/**
 * File formats for properties: properties, YAML and JSON.
 */
public enum PropertyFormat {

	PROPERTIES(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8)),

	YAML(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8)),

	JSON(MediaType.APPLICATION_JSON);

	@SuppressWarnings("ImmutableEnumChecker") // MediaType is immutable
	private final MediaType mediaType;

	PropertyFormat(MediaType mediaType) {
		this.mediaType = mediaType;
	}

	public static PropertyFormat ofExtension(String extension) {
		return switch (extension) {
			case "properties" -> PROPERTIES;
			case "json" -> JSON;
			default -> YAML;
		};
	}

	static PropertyFormat ofParameter(String format) {
		if (!format.matches("properties|ya?ml|json")) {
			throw ApiException.badRequest("The parameter 'format' must be properties, yaml or json");
		}
		return ofExtension(format);
	}

	String extension() {
		return (this != YAML) ? name().toLowerCase(Locale.ROOT) : "yml";
	}

	public MediaType mediaType() {
		return this.mediaType;
	}

	/**
	 * Write properties in their order, except that YAML and JSON gather the keys with a
	 * common prefix.
	 */
	public String write(Map<String, String> properties) {
		return write(properties, true);
	}

	String write(Map<String, String> properties, boolean gather) {
		return switch (this) {
			case PROPERTIES -> toProperties(properties);
			case YAML -> toYaml(PropertyTree.of(properties, gather));
			case JSON -> JsonMapper.shared().writeValueAsString(PropertyTree.of(properties, gather));
		};
	}

	private static String toProperties(Map<String, String> properties) {
		return properties.entrySet()
			.stream()
			.map((property) -> escape(property.getKey()).replaceAll("[ :=]|^[#!]", "\\\\$0") + ": "
					+ escape(property.getValue()).replaceAll("^ ", "\\\\ "))
			.collect(Collectors.joining("\n"));
	}

	private static String escape(String text) {
		return text.replace("\\", "\\\\")
			.replace("\n", "\\n")
			.replace("\r", "\\r")
			.replace("\t", "\\t")
			.replace("\f", "\\f");
	}

	private static String toYaml(Map<String, Object> tree) {
		DumperOptions options = new DumperOptions();
		options.setDefaultFlowStyle(FlowStyle.BLOCK);
		options.setSplitLines(false);
		options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
		return new Yaml(options).dump(tree);
	}

}
