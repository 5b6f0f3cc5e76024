package dev.viewstamped.internal.service.json;

import dev.viewstamped.internal.protocol.codec.ByteWriter;

/**
 * Fast-path JSON codec for a simple type, which bypasses Jackson and gives the same
 * result at a fraction of the cost. It knows the common cases only, and says so where it
 * meets another one, which is left to Jackson.
 */
interface PlainType {

	/** Stands for a value that only Jackson can read. */
	Object OTHER = new Object();

	/**
	 * Write a value.
	 * @return {@code false} if only Jackson can write it; then something of it may be
	 * written
	 */
	boolean write(Object value, ByteWriter out);

	Object read(PlainInput in);

}
