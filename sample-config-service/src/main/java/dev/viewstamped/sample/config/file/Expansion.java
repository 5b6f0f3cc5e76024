package dev.viewstamped.sample.config.file;

import java.util.LongSummaryStatistics;

import org.springframework.http.HttpStatus;

/**
 * Bounds what the files of one import expand to. Aliases, long prefixes and documents for
 * several profiles can all make that much larger than the upload.
 */
final class Expansion {

	private static final int LONG_LINE = 10_000;

	private final ImportProperties limits;

	private long values;

	private long characters;

	Expansion(ImportProperties limits) {
		this.limits = limits;
	}

	/**
	 * Count a value, a list or a map.
	 * @param length the number of characters in its key and value
	 */
	void add(int length, int depth, Position position) {
		requireDepth(depth, position);
		requireRoomFor(1, position);
		this.values++;
		this.characters += length;
		if (this.characters > this.limits.maxExpandedSize().toBytes()) {
			throw position.refuse(HttpStatus.CONTENT_TOO_LARGE,
					"the keys and values expand to more than %s characters (config.import.max-expanded-size)"
						.formatted(this.limits.maxExpandedSize().toBytes()));
		}
	}

	void requireRoomFor(long values, Position position) {
		if (this.values + values > this.limits.maxValues()) {
			throw position.refuse(HttpStatus.CONTENT_TOO_LARGE,
					"the import has more than %s values (config.import.max-values)".formatted(this.limits.maxValues()));
		}
	}

	/**
	 * Check a YAML file before it is parsed, which takes very long for very long lines.
	 * @param exported whether the file may take several revisions, so that each line
	 * counts by itself
	 */
	void requireShortLines(String text, boolean exported, Position position) {
		LongSummaryStatistics lines = text.lines()
			.mapToLong(String::length)
			.filter((length) -> length > LONG_LINE)
			.summaryStatistics();
		if ((exported ? lines.getMax() : lines.getSum()) > this.limits.maxLineLength().toBytes()) {
			throw position.refuse(HttpStatus.CONTENT_TOO_LARGE,
					"its longest lines have more than %s characters (config.import.max-line-length). Shorten their values"
						.formatted(this.limits.maxLineLength().toBytes()));
		}
	}

	void requireDepth(int depth, Position position) {
		if (depth > this.limits.maxDepth()) {
			throw position.invalid("maps and lists are nested more than %s levels deep (config.import.max-depth)"
				.formatted(this.limits.maxDepth()));
		}
	}

}
