package dev.viewstamped.sample.config.file;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.security.crypto.encrypt.Encryptors;

/**
 * Creates the input of imports.
 */
final class TestFiles {

	static final ImportProperties LIMITS = limits();

	private TestFiles() {
	}

	/**
	 * Return the default properties, except for the given names and values.
	 */
	static ImportProperties limits(String... namesAndValues) {
		MapConfigurationPropertySource source = new MapConfigurationPropertySource();
		for (int i = 0; i < namesAndValues.length; i += 2) {
			source.put("config.import." + namesAndValues[i], namesAndValues[i + 1]);
		}
		return new Binder(source).bindOrCreate("config.import", ImportProperties.class);
	}

	static byte[] zip(String... pathsAndContents) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
			for (int i = 0; i < pathsAndContents.length; i += 2) {
				zip.putNextEntry(new ZipEntry(pathsAndContents[i]));
				zip.write(pathsAndContents[i + 1].getBytes(StandardCharsets.UTF_8));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return bytes.toByteArray();
	}

	/**
	 * Encrypt a value as the Config Server does.
	 */
	@SuppressWarnings("deprecation")
	static String legacyCiphertext(String key, String value) {
		return "{cipher}" + Encryptors.text(key, "deadbeef").encrypt(value);
	}

}
