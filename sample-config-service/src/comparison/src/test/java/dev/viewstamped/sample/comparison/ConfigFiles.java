package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

/**
 * The configuration that both servers serve, as files for the real Config Server and as
 * entries for the sample.
 */
class ConfigFiles {

	private final Map<Source, Map<String, String>> sources = new LinkedHashMap<>();

	private final Map<Source, Resource> copies = new LinkedHashMap<>();

	/**
	 * The application and profile that a file applies to.
	 *
	 * @param application the application
	 * @param profile the profile, or {@code default} for all profiles
	 */
	record Source(String application, String profile) {

		String fileName() {
			return this.application + (this.profile.equals("default") ? "" : "-" + this.profile);
		}

	}

	ConfigFiles add(String application, String profile, String... keysAndValues) {
		Map<String, String> properties = new LinkedHashMap<>();
		for (int i = 0; i < keysAndValues.length; i += 2) {
			properties.put(keysAndValues[i], keysAndValues[i + 1]);
		}
		this.sources.put(new Source(application, profile), properties);
		return this;
	}

	/**
	 * Add the class path YAML file that is named after the given application, for all of
	 * its profiles.
	 */
	ConfigFiles addYaml(String application) {
		Resource file = new ClassPathResource(application + ".yml");
		Source source = new Source(application, "default");
		this.copies.put(source, file);
		this.sources.put(source, PropertyFiles.read(file));
		return this;
	}

	Map<Source, Map<String, String>> sources() {
		return this.sources;
	}

	void write(Path directory) {
		this.sources.forEach((source, properties) -> {
			try {
				Resource copy = this.copies.get(source);
				if (copy != null) {
					Files.write(directory.resolve(source.fileName() + ".yml"), copy.getContentAsByteArray());
				}
				else {
					write(directory.resolve(source.fileName() + ".properties"), properties);
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		});
	}

	private static void write(Path file, Map<String, String> content) throws IOException {
		Properties properties = new Properties();
		properties.putAll(content);
		try (Writer writer = Files.newBufferedWriter(file)) {
			properties.store(writer, null);
		}
	}

}
