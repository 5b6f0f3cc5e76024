package dev.viewstamped.internal.storage;

import dev.viewstamped.internal.protocol.model.CheckpointId;

/**
 * Metadata of a checkpoint file.
 *
 * @param id the checkpoint ID
 * @param generation the generation of the journal that follows the checkpoint
 * @param bytes the size of the file
 * @param checksum the CRC32C of the file
 * @param writtenAtMillis the time at which it was written, in milliseconds since the Unix
 * epoch
 */
record CheckpointFile(CheckpointId id, long generation, long bytes, long checksum, long writtenAtMillis) {

	private static final String PREFIX = "checkpoint-";

	long opNumber() {
		return this.id.opNumber();
	}

	String fileName() {
		return fileName(opNumber(), this.generation);
	}

	static String fileName(long opNumber, long generation) {
		return PREFIX + opNumber + "-" + generation;
	}

	/**
	 * Return whether a file is a checkpoint file, complete or not.
	 */
	static boolean isName(String fileName) {
		return fileName.startsWith(PREFIX);
	}

	/**
	 * Parse the op-number from a file name.
	 * @return the op-number, or -1 if the file is not a complete checkpoint of the given
	 * generation
	 */
	static long opNumber(String fileName, long generation) {
		return fileName.matches(PREFIX + "[0-9]{1,19}-" + generation) ? Long.parseUnsignedLong(fileName.split("-")[1])
				: -1;
	}

}
