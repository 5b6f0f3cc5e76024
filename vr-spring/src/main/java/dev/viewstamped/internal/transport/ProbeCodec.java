package dev.viewstamped.internal.transport;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.model.Lineage;
import dev.viewstamped.internal.protocol.model.Member;

/**
 * Encodes the answer to a probe. A reader ignores what follows the fields that it knows,
 * so a later release can append some.
 */
final class ProbeCodec {

	private static final int MAX_REPLICAS = 256;

	private ProbeCodec() {
	}

	static void write(ByteWriter out, ProbeResult result) {
		out.writeBoolean(result instanceof ProbeResult.InGroup);
		if (result instanceof ProbeResult.InGroup it) {
			GroupSummary group = it.group();
			out.writeString(it.address());
			out.writeUuid(group.id());
			out.writeList(group.predecessors(), ByteWriter::writeUuid);
			out.writeNumber(group.epoch());
			out.writeBoolean(group.checked());
			out.writeList(group.replicas(), (writer, replica) -> {
				writer.writeNumber(replica.memberId());
				writer.writeString(replica.address());
			});
			out.writeBoolean(group.hasQuorum());
			out.writeBoolean(group.stopped());
		}
		else {
			ProbeResult.NoGroup it = (ProbeResult.NoGroup) result;
			out.writeString(it.address());
			out.writeUuid(it.processId());
			out.writeBoolean(it.hasMemberId());
			out.writeBoolean(it.moved());
			out.writeBoolean(it.refuses());
			out.writeOptional(it.plan(), ByteWriter::writeUuid);
		}
	}

	static ProbeResult read(ByteReader in) throws MalformedDataException {
		if (!in.readBoolean()) {
			return new ProbeResult.NoGroup(ModelCodec.readAddress(in), in.readUuid(), in.readBoolean(),
					in.readBoolean(), in.readBoolean(), in.readOptional(ByteReader::readUuid));
		}
		return new ProbeResult.InGroup(ModelCodec.readAddress(in), new GroupSummary(in.readUuid(),
				in.readList(Lineage.MAX_GROUPS, ByteReader::readUuid), in.readNumber(), in.readBoolean(),
				in.readList(MAX_REPLICAS,
						(reader) -> new Member(reader.readNumber(Member.MAX_ID), ModelCodec.readAddress(reader))),
				in.readBoolean(), in.readBoolean()));
	}

}
