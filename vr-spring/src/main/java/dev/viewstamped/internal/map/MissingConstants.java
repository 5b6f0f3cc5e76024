package dev.viewstamped.internal.map;

import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether a stored key of a map has an enum constant that this release lacks. A
 * state that may have one is scanned once, and afterwards only changed keys are checked.
 * Thread-safe.
 */
final class MissingConstants {

	/** A map of this size is scanned at once, on the replica's loop. */
	static final int KEYS_ON_LOOP = 1000;

	/** A call scans a map of this size itself, if it comes before the scan has ended. */
	static final int KEYS_IN_CALL = 100_000;

	private final KeyCodec<?> codec;

	/** A stored key with such a constant. */
	private byte @Nullable [] found;

	/** Identifies the scan that is due, so that an outdated one has no effect. */
	private @Nullable Object dueScan;

	MissingConstants(KeyCodec<?> codec) {
		this.codec = codec;
	}

	/**
	 * Start again with other keys.
	 * @param keys the keys, or {@code null} if none can have such a constant
	 */
	synchronized void reset(@Nullable Tree keys) {
		this.found = (keys != null) ? find(keys, KEYS_ON_LOOP) : null;
		this.dueScan = (keys != null && this.found == null && keys.size() > KEYS_ON_LOOP) ? new Object() : null;
	}

	/** Check a key that was added, changed or removed, and return {@link #isFound()}. */
	synchronized boolean onChange(byte[] key) {
		if (this.found == null && this.codec.lacksConstantOf(key)) {
			this.found = key;
		}
		return this.found != null;
	}

	/** Look for another key if the one that was found has been removed. */
	synchronized void confirm(Tree keys) {
		if (this.found != null && keys.get(this.found) == null) {
			reset(keys);
		}
	}

	synchronized boolean isFound() {
		return this.found != null;
	}

	synchronized @Nullable Object dueScan() {
		return this.dueScan;
	}

	/**
	 * Scan all keys, which must not happen on the loop.
	 * @param scan the result of {@link #dueScan()} from before the keys were obtained
	 */
	void scan(Object scan, Tree keys) {
		byte[] key = find(keys, Long.MAX_VALUE);
		synchronized (this) {
			if (scan.equals(this.dueScan)) {
				this.dueScan = null;
				this.found = (this.found != null) ? this.found : key;
			}
		}
	}

	/** Scan the keys that one call sees, without recording the result. */
	boolean isIn(Tree keys) {
		return find(keys, Long.MAX_VALUE) != null;
	}

	private byte @Nullable [] find(Tree keys, long limit) {
		Cursor cursor = keys.cursor(null, null);
		for (long i = 0; i < limit && cursor.next(); i++) {
			if (this.codec.lacksConstantOf(cursor.key())) {
				return cursor.key();
			}
		}
		return null;
	}

}
