package dev.viewstamped.internal.protocol.state;

/**
 * Decodes a key or a value directly from its page, without first copying its bytes.
 *
 * @param <T> the decoded type
 */
@FunctionalInterface
public interface RangeDecoder<T> {

	/**
	 * Decode a range of an array.
	 * @param bytes the array, which must not be modified or retained
	 * @param start the index of the first byte
	 * @param end the index after the last byte
	 * @return the decoded object
	 */
	T decode(byte[] bytes, int start, int end);

}
