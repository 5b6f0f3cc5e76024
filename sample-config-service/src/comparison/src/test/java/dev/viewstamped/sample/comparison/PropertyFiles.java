package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.io.Resource;

/**
 * Reads property files in the same way as Spring Boot.
 */
final class PropertyFiles {

	private PropertyFiles() {
	}

	static Map<String, String> read(Resource file) {
		String name = String.valueOf(file.getFilename());
		PropertySourceLoader loader = name.endsWith(".properties") ? new PropertiesPropertySourceLoader()
				: new YamlPropertySourceLoader();
		Map<String, String> properties = new TreeMap<>();
		try {
			loader.load(name, file).forEach((source) -> {
				for (String key : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
					properties.put(key, String.valueOf(source.getProperty(key)));
				}
			});
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return properties;
	}

}
