package dev.viewstamped.internal.storage;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Version of the file formats in a storage directory. It follows the protocol version
 * that the log has reached, not the release that writes the files. The previous release
 * can therefore use the directory until the group agrees on a newer protocol version.
 * This release reads all listed formats.
 */
enum DirectoryFormat {

	FORMAT_2(2, Versions.OLDEST_PROTOCOL, "0.1.0"),

	/** Adds log entries that record an agreement on {@link Versions}. */
	FORMAT_3(3, 10, "0.2.0"),

	/** Adds fencing tokens that are derived from the replicated time. */
	FORMAT_4(4, 11, "0.2.0"),

	/** Encodes checkpoints and membership entries with varints. */
	FORMAT_5(5, 12, "0.2.0"),

	/** Adds indexes, expiry times, idempotency keys and migrations to the state. */
	FORMAT_6(6, 13, "0.2.0"),

	/** Adds logs that start after the founding checkpoint of a restored group. */
	FORMAT_7(7, 14, "0.2.0"),

	/** Adds the limit of the replication quorum to configurations. */
	FORMAT_8(8, 15, "0.2.0"),

	/** Adds partitioned maps, slots and the directory of groups to the state. */
	FORMAT_9(9, 16, "0.2.0");

	private final int number;

	private final int protocol;

	private final String release;

	/**
	 * Create a format.
	 * @param number the format number stored in the superblock
	 * @param protocol the first protocol version that requires this format
	 * @param release the first release of this library that can read this format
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
	 * Return the format for a protocol version.
	 * @param protocol the protocol version. It may be unknown to this release, in which
	 * case the replica stops at the entry that introduces it
	 * @return the latest format that matches the version
	 */
	static DirectoryFormat of(int protocol) {
		DirectoryFormat latest = FORMAT_2;
		for (DirectoryFormat format : values()) {
			latest = (format.protocol <= protocol) ? format : latest;
		}
		return latest;
	}

	/**
	 * Return the format with the given number.
	 * @param number the format number from a superblock
	 * @return the format, or {@code null} if this release cannot read it
	 */
	static @Nullable DirectoryFormat forNumber(int number) {
		for (DirectoryFormat format : values()) {
			if (format.number == number) {
				return format;
			}
		}
		return null;
	}

}
