package dev.viewstamped.internal.storage;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Version of the file formats in a storage directory. It follows the protocol version
 * that the log has reached, not the release that writes the files. The previous release
 * can therefore use the directory until the group agrees on a newer protocol version.
 *
 * @param number the number that the superblock stores
 * @param protocol the first protocol version that requires this format
 * @param release the first release of this library that can read this format
 * @param previous the preceding format, which remains readable, or {@code null} for the
 * first
 */
record DirectoryFormat(int number, int protocol, String release, @Nullable DirectoryFormat previous) {

	static final DirectoryFormat FIRST = new DirectoryFormat(1, Versions.OLDEST_PROTOCOL, "0.2.0", null);

	/** The newest format that this release reads. */
	static final DirectoryFormat NEWEST = new DirectoryFormat(2, 2, "0.2.0", FIRST);

	/**
	 * Return the directory format to write under a protocol version, chosen from this
	 * format and its predecessors. A version that is too new for this release yields this
	 * format.
	 */
	DirectoryFormat forProtocol(int version) {
		return (this.protocol <= version || this.previous == null) ? this : this.previous.forProtocol(version);
	}

	/**
	 * Return the format with the given number, among this format and its predecessors.
	 * @return the format, or {@code null} if there is none
	 */
	@Nullable DirectoryFormat forNumber(int wanted) {
		if (this.number == wanted) {
			return this;
		}
		return (this.previous != null) ? this.previous.forNumber(wanted) : null;
	}

}
