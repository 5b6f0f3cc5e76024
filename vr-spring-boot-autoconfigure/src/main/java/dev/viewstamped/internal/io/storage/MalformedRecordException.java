package dev.viewstamped.internal.io.storage;

import java.io.IOException;

/**
 * Thrown when a journal record, superblock or checkpoint on disk is corrupt or missing.
 */
class MalformedRecordException extends IOException {

	private static final long serialVersionUID = 1L;

	MalformedRecordException(String message) {
		super(message);
	}

}
