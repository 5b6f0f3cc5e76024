package dev.viewstamped.sample.config.store;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates application names, profile names and keys.
 */
public final class Names {

	/**
	 * Excludes slashes, which separate names in the store, and commas, which separate
	 * names in a request.
	 */
	private static final Pattern NAME = Pattern.compile("(?! )[\\p{javaLetterOrDigit}._+@ -]{1,250}(?<! )");

	/**
	 * The character that replaces malformed UTF-8 in a path.
	 */
	private static final char REPLACEMENT = '\uFFFD';

	private static final int MAX_KEY_LENGTH = 250;

	private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

	private Names() {
	}

	/**
	 * Return whether the string is a valid application or profile name.
	 */
	public static boolean isName(String name) {
		return NAME.matcher(name).matches();
	}

	public static void require(String kind, String name) {
		if (!isName(name)) {
			throw new InvalidNameException(
					"The %s '%s' is not a valid name. Use 1 to 250 letters, digits, ".formatted(kind, abbreviate(name))
							+ "'.', '_', '-', '+' or '@'. Spaces are allowed except at the start and end");
		}
	}

	public static void requireKey(String key) {
		int length = key.codePointCount(0, key.length());
		if (length == 0 || length > MAX_KEY_LENGTH) {
			throw new InvalidNameException("The key '%s' has %d characters, but must have 1 to %d"
				.formatted(abbreviate(key), length, MAX_KEY_LENGTH));
		}
		if (key.indexOf(REPLACEMENT) != -1 || !StandardCharsets.UTF_8.newEncoder().canEncode(key)) {
			throw new InvalidNameException("The key '%s' is not valid UTF-8. ".formatted(abbreviate(key))
					+ "Percent-encode its UTF-8 bytes in the path as %XX");
		}
	}

	/**
	 * Return the name of the list that a key belongs to, or else the key.
	 */
	public static String withoutIndex(String key) {
		return INDEX.split(key, 2)[0];
	}

	/**
	 * Return the part of a key before each of its indexes, such as {@code a} and
	 * {@code a[0].b} for {@code a[0].b[1]}.
	 */
	static Stream<String> beforeEachIndex(String key) {
		return INDEX.matcher(key).results().map((index) -> key.substring(0, index.start()));
	}

	private static String abbreviate(String name) {
		return (name.length() <= 60) ? name : name.substring(0, name.offsetByCodePoints(0, 30)) + "…";
	}

}
