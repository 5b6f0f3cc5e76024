package dev.viewstamped.internal.handler;

import java.util.BitSet;
import java.util.UUID;

import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link CallEnvelope} that concerns partitions and groups.
 *
 * @param groupId the ID that the receiving group must have, or {@code null} for any
 * @param retry the earlier request of this call, or {@code null} if this is the first
 * @param query whether a query is sent as a command, so that it can lock partitions
 * @param slots the slots that this group reads for a {@code queryAll} call, or {@code
 * null} for any other call
 * @param page whether the call is {@code queryAllInPages}, which reads only as many of
 * those slots as fit into its size limit
 */
public record CallRouting(@Nullable UUID groupId, @Nullable Retry retry, boolean query, @Nullable BitSet slots,
		boolean page) {

	public static final CallRouting NONE = new CallRouting(null, null, false, null, false);

	void writeTo(ByteWriter out) {
		out.writeOptional(this.groupId, ByteWriter::writeUuid);
		out.writeOptional(this.retry, (field, earlier) -> {
			field.writeUuid(earlier.callId());
			field.writeLong(earlier.sinceNanos());
		});
		out.writeBoolean(this.query);
		out.writeOptional(this.slots, (field, set) -> field.writeBytes(set.toByteArray()));
		out.writeBoolean(this.page);
	}

	static CallRouting readFrom(ByteReader in) throws MalformedDataException {
		return new CallRouting(in.readOptional(ByteReader::readUuid),
				in.readOptional((field) -> new Retry(field.readUuid(), field.readLong())), in.readBoolean(),
				in.readOptional((field) -> BitSet.valueOf(field.readBytes(Partition.SLOTS / Byte.SIZE))),
				in.readBoolean());
	}

	/**
	 * The ID and start time of a call's first request, which its retries carry along.
	 *
	 * @param callId the ID that the handler sees
	 * @param sinceNanos when the first request arrived, in nanoseconds since the Unix
	 * epoch. Older calls get a lock first
	 */
	public record Retry(UUID callId, long sinceNanos) {
	}

}
