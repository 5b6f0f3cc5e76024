package dev.viewstamped.internal.service.json;

import dev.viewstamped.internal.protocol.codec.ByteWriter;

/**
 * Fast-path JSON codec for a simple type, which bypasses Jackson and produces the same
 * result at a fraction of the cost. It handles only the common cases, and signals all
 * others so that the caller can fall back to Jackson.
 */
interface PlainType {

	/** Sentinel for a value that only Jackson can deserialize. */
	Object UNSUPPORTED = new Object();

	/**
	 * Serialize a value.
	 * @return {@code false} if the value requires Jackson, in which case partial output
	 * may have been written
	 */
	boolean write(Object value, ByteWriter out);

	Object read(PlainInput in);

}
