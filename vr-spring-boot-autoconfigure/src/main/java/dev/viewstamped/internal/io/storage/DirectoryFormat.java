package dev.viewstamped.internal.io.storage;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Version of the file formats in a storage directory. It follows the version of the
 * protocol that the log has come to, not the release that writes: until its group has
 * agreed on more, the release before can go on from the directory. This release reads all
 * of them.
 */
enum DirectoryFormat {

	FORMAT_2(2, Versions.OLDEST_PROTOCOL, "0.1.0"),

	/** Has entries that agree on {@link Versions}. */
	FORMAT_3(3, 10, "0.2.0"),

	/** Has fencing tokens that are derived from the replicated time. */
	FORMAT_4(4, 11, "0.2.0"),

	/** Encodes checkpoints and membership entries with varints. */
	FORMAT_5(5, 12, "0.2.0");

	private final int number;

	private final int protocol;

	private final String release;

	/**
	 * @param number what the superblock says
	 * @param protocol the first version of the protocol that needs it
	 * @param release the first release of this library that reads it
	 */
	DirectoryFormat(int number, int protocol, String release) {
		this.number = number;
		this.protocol = protocol;
		this.release = release;
	}

	int number() {
		return this.number;
	}

	int protocol() {
		return this.protocol;
	}

	String release() {
		return this.release;
	}

	static DirectoryFormat newest() {
		return values()[values().length - 1];
	}

	/**
	 * The format for a version of the protocol.
	 * @param protocol the version, perhaps one that this release does not know: it stops
	 * at the entry that agrees on it
	 * @return the latest format that goes with it
	 */
	static DirectoryFormat of(int protocol) {
		DirectoryFormat latest = FORMAT_2;
		for (DirectoryFormat format : values()) {
			latest = (format.protocol <= protocol) ? format : latest;
		}
		return latest;
	}

	/**
	 * The format that a superblock names.
	 * @param number its number
	 * @return the format, {@code null} if this release does not read it
	 */
	static @Nullable DirectoryFormat numbered(int number) {
		for (DirectoryFormat format : values()) {
			if (format.number == number) {
				return format;
			}
		}
		return null;
	}

}
