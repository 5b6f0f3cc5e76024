package dev.viewstamped.internal.storage;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Type of a journal record. The order of the constants is part of the on-disk format.
 */
enum RecordType {

	/**
	 * A log entry, which replaces all entries with the same or a higher op-number.
	 */
	ENTRY,

	/**
	 * The replica's persistent state.
	 */
	PERSISTENT_STATE,

	/**
	 * The op-number up to which entries are committed.
	 */
	COMMIT,

	/**
	 * The start of an atomic log replacement. Holds the last op-number to retain.
	 */
	REPLACE_BEGIN,

	/**
	 * The end of an atomic log replacement.
	 */
	REPLACE_END;

	private static final List<RecordType> TYPES = List.of(values());

	int code() {
		return ordinal() + 1;
	}

	static @Nullable RecordType of(int code) {
		return (code >= 1 && code <= TYPES.size()) ? TYPES.get(code - 1) : null;
	}

}
