package dev.viewstamped.internal.handler.execution;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.message.QueryReply;
import org.jspecify.annotations.Nullable;

/**
 * One group's result for a {@code queryAll} call. It is encoded as a status byte, one bit
 * for each slot, and the handler's result.
 *
 * @param slots the slots that the handler has seen
 * @param result the encoded result or failure of the handler
 */
public record PartialResult(BitSet slots, byte[] result) {

	/** The first byte of the encoding, distinct from that of a {@link Deferral}. */
	private static final byte STATUS = 4;

	private static final int HEADER_BYTES = 1 + Partition.SLOTS / Byte.SIZE;

	/** The size of the largest result that fits into a reply. */
	static final int MAX_RESULT_BYTES = QueryReply.MAX_RESULT_BYTES - HEADER_BYTES;

	/**
	 * Decode the result of a query as a partial result, or return {@code null} if it is
	 * not one.
	 */
	public static @Nullable PartialResult in(byte[] result) {
		return (result.length >= HEADER_BYTES && result[0] == STATUS)
				? new PartialResult(BitSet.valueOf(ByteBuffer.wrap(result, 1, HEADER_BYTES - 1)),
						Arrays.copyOfRange(result, HEADER_BYTES, result.length))
				: null;
	}

	byte[] encode() {
		return ByteBuffer.allocate(HEADER_BYTES + this.result.length)
			.put(STATUS)
			.put(this.slots.toByteArray())
			.put(HEADER_BYTES, this.result)
			.array();
	}

}
