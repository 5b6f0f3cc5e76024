package dev.viewstamped.sample.config.file;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.web.ApiException;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpStatus;

/**
 * Writes sources as files that an import reads back identically.
 */
final class ExportedFiles {

	private static final Pattern NOT_ASCII = Pattern.compile("[^\\n\\x20-\\x7e]");

	private final ImportProperties limits;

	ExportedFiles(ImportProperties limits) {
		this.limits = limits;
	}

	/**
	 * Write one source.
	 * @throws ApiException if the format cannot express one of its keys
	 */
	byte[] file(ConfigListing listing, PropertyFormat format) {
		Map<String, String> values = new LinkedHashMap<>();
		listing.inOrder().forEach((entry) -> values.put(entry.key(), CipherValues.export(entry.content())));
		String comment = nameOf(listing).toComment();
		String text = switch (format) {
			case PROPERTIES -> properties(comment, values);
			case YAML -> nestedOr(format, comment, values, () -> flatYaml(values));
			case JSON -> json(values);
		};
		return text.getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * Spring Boot reads properties files as ISO-8859-1, and editors as UTF-8. ASCII suits
	 * both.
	 */
	private static String properties(String comment, Map<String, String> values) {
		for (String key : values.keySet()) {
			if (key.endsWith("[]") || !key.equals(key.trim())) {
				throw ApiException.of(HttpStatus.UNPROCESSABLE_CONTENT, "Spring Boot would not read the key '" + key
						+ "' back from a properties file. Use format=yaml");
			}
		}
		return NOT_ASCII.matcher(comment + PropertyFormat.PROPERTIES.write(values) + "\n")
			.replaceAll(
					(match) -> match.group().chars().mapToObj("\\\\u%04x"::formatted).collect(Collectors.joining()));
	}

	/**
	 * JSON has no comment that would mark the file as an export.
	 */
	private String json(Map<String, String> values) {
		for (String key : values.keySet()) {
			if (ImportedFiles.isReserved(key)) {
				throw ApiException.of(HttpStatus.UNPROCESSABLE_CONTENT,
						"An import would not read the key '" + key + "' back from a JSON file. Use format=yaml");
			}
		}
		return nestedOr(PropertyFormat.JSON, "", values, () -> JsonMapper.shared().writeValueAsString(values)) + "\n";
	}

	/**
	 * Nested keys are easier to read, but some keys and values survive only in a flat
	 * file.
	 */
	private String nestedOr(PropertyFormat format, String comment, Map<String, String> values, Supplier<String> flat) {
		String nested = comment + format.write(values, false);
		Map<String, String> read = new LinkedHashMap<>();
		try {
			new FileParser(new Expansion(this.limits), null, (warning) -> {
			}).parse(null, format, nested.getBytes(StandardCharsets.UTF_8))
				.forEach((document) -> document.forEach((key, property) -> read.put(key, property.value())));
		}
		catch (ApiException ex) {
			return comment + flat.get();
		}
		return List.copyOf(read.entrySet()).equals(List.copyOf(values.entrySet())) ? nested : comment + flat.get();
	}

	private static String flatYaml(Map<String, String> values) {
		DumperOptions options = new DumperOptions();
		options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
		options.setDefaultScalarStyle(DumperOptions.ScalarStyle.DOUBLE_QUOTED);
		options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
		options.setAllowUnicode(false);
		// An import refuses very long lines, which escapes could produce
		options.setWidth(1000);
		return new Yaml(options).dump(values);
	}

	/**
	 * Write a Config Server directory. Sources such as {@code a/b} and
	 * {@code a-b/default} have the same file name, so all but the first are put into
	 * folders, which a Config Server does not serve.
	 * @throws ApiException if the archive would exceed the limits of an import
	 */
	byte[] archive(List<ConfigListing> listings) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		Map<String, Integer> uses = new HashMap<>();
		try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
			for (ConfigListing listing : listings) {
				String name = nameOf(listing).stem() + ".yml";
				int use = uses.merge(name.toLowerCase(Locale.ROOT), 1, Integer::sum);
				zip.putNextEntry(new ZipEntry((use > 1) ? "same-name-" + use + "/" + name : name));
				zip.write(file(listing, PropertyFormat.YAML));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		byte[] archive = bytes.toByteArray();
		requireImportable(archive);
		return archive;
	}

	private void requireImportable(byte[] archive) {
		if (archive.length > this.limits.maxSize().toBytes()) {
			throw notImportable(
					"It has more than %s bytes (config.import.max-size)".formatted(this.limits.maxSize().toBytes()));
		}
		try {
			ImportedFiles.ofArchive(archive, List.of(), (application) -> true, null, this.limits);
		}
		catch (ApiException ex) {
			throw notImportable(ex.getBody().getDetail());
		}
	}

	private static ApiException notImportable(@Nullable String reason) {
		return ApiException.tooLarge("The archive could not be imported again. Export fewer applications with the "
				+ "parameter 'only', or raise the limit that an import would report: " + reason);
	}

	private static SourceName nameOf(ConfigListing listing) {
		return new SourceName(listing.application(), listing.profile());
	}

}
