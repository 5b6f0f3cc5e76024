package dev.viewstamped.sample.config.file;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.InvalidNameException;
import dev.viewstamped.sample.config.store.FindSources;
import dev.viewstamped.sample.config.store.FindEntries;
import dev.viewstamped.sample.config.store.EntryId;

/**
 * Identifies a source, and names its file in a Config Server directory.
 *
 * @param application the name of the application
 * @param profile the profile
 */
record SourceName(String application, String profile) implements Comparable<SourceName> {

	private static final String COMMENT_PREFIX = "# source: ";

	private static final Pattern COMMENT = Pattern
		.compile("\uFEFF?" + COMMENT_PREFIX + "([^/\\r\\n]{1,500})/([^/\\r\\n]{1,500})");

	/**
	 * Create a name from the names in a request.
	 * @throws InvalidNameException if a name is not valid
	 */
	static SourceName of(String application, String profile) {
		Names.require("application", application);
		Names.require("profile", profile);
		return new SourceName(application, profile);
	}

	static SourceName defaultsOf(String application) {
		return new SourceName(application, FindSources.ALL_PROFILES);
	}

	/**
	 * Return the source that the first line of an exported file names.
	 */
	static Optional<SourceName> ofComment(byte[] file) {
		Matcher comment = COMMENT
			.matcher(new String(file, FileParser.charsetOfMark(file).orElse(StandardCharsets.UTF_8)));
		return comment.lookingAt() ? Optional.of(new SourceName(comment.group(1), comment.group(2))) : Optional.empty();
	}

	String toComment() {
		return COMMENT_PREFIX + this + "\n";
	}

	boolean hasProfile() {
		return !this.profile.equals(FindSources.ALL_PROFILES);
	}

	/**
	 * Return the file name without its extension.
	 */
	String stem() {
		return hasProfile() ? this.application + "-" + this.profile : this.application;
	}

	EntryId entry(String key) {
		return new EntryId(this.application, this.profile, key);
	}

	FindEntries query() {
		return new FindEntries(this.application, this.profile);
	}

	@Override
	public int compareTo(SourceName other) {
		return toString().compareTo(other.toString());
	}

	@Override
	public String toString() {
		return this.application + "/" + this.profile;
	}

}
