package dev.viewstamped.sample.config.file;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Bounds of an import, and the key of the Config Server whose files are imported.
 *
 * @param maxSize Size of an upload, and of each configuration file in a ZIP archive.
 * @param maxExpandedSize Size of all files in a ZIP archive, and of all keys and values
 * after YAML aliases have been expanded.
 * @param maxFiles Number of entries in a ZIP archive, including those that are skipped.
 * @param maxValues Number of values, lists and maps after YAML aliases have been
 * expanded.
 * @param maxDepth Number of nested maps and lists.
 * @param maxLineLength Length of all lines of a YAML file that have more than 10,000
 * characters.
 * @param legacyKey The Config Server's symmetric 'encrypt.key', which decrypts its
 * '{cipher}' values.
 * @param legacySalt The Config Server's 'encrypt.salt', in hexadecimal.
 */
@ConfigurationProperties("config.import")
record ImportProperties(@DefaultValue("8MB") DataSize maxSize, @DefaultValue("32MB") DataSize maxExpandedSize,
		@DefaultValue("10000") int maxFiles, @DefaultValue("100000") int maxValues, @DefaultValue("40") int maxDepth,
		@DefaultValue("1MB") DataSize maxLineLength, @Nullable String legacyKey,
		@DefaultValue("deadbeef") String legacySalt) {

	private static final long MAX_BYTES = DataSize.ofGigabytes(1).toBytes();

	/**
	 * The number of entries that a ZIP archive can count without its 64-bit extension.
	 */
	private static final int MAX_FILES = 65_534;

	/** Spring Boot's YAML loader accepts no more than 50 levels. */
	private static final int MAX_DEPTH = 48;

	ImportProperties {
		requireRange("max-size", maxSize.toBytes(), MAX_BYTES);
		requireRange("max-expanded-size", maxExpandedSize.toBytes(), MAX_BYTES);
		requireRange("max-files", maxFiles, MAX_FILES);
		requireRange("max-values", maxValues, Integer.MAX_VALUE);
		requireRange("max-depth", maxDepth, MAX_DEPTH);
		Assert.isTrue(legacySalt.matches("(\\p{XDigit}{2})+"),
				"config.import.legacy-salt must be an even number of hexadecimal digits");
	}

	private static void requireRange(String name, long value, long max) {
		Assert.isTrue(value >= 1 && value <= max,
				() -> "config.import.%s must be from 1 to %s, but is %s".formatted(name, max, value));
	}

	@Override
	public String toString() {
		return "ImportProperties";
	}

}
