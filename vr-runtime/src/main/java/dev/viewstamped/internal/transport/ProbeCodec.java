package dev.viewstamped.internal.transport;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.protocol.codec.EnumFormat;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Encodes the answer to a probe. A reader ignores what follows the fields that it knows,
 * so a later release can append some.
 */
final class ProbeCodec {

	private static final int MAX_REPLICAS = 256;

	private static final EnumFormat<Lifecycle> LIFECYCLES = EnumFormat.of(Lifecycle.class);

	private static final EnumFormat<GroupSummary.Activity> ACTIVITIES = EnumFormat.of(GroupSummary.Activity.class);

	private static final int NO_GROUP = 0;

	private static final int IN_GROUP = 1;

	private static final int OTHER_INSTALLATION = 2;

	private ProbeCodec() {
	}

	static void write(ByteWriter out, ProbeResult result) {
		switch (result) {
			case ProbeResult.OtherInstallation it -> {
				out.writeNumber(OTHER_INSTALLATION);
				out.writeString(it.name());
			}
			case ProbeResult.InGroup it -> {
				out.writeNumber(IN_GROUP);
				GroupSummary group = it.group();
				out.writeString(it.address());
				out.writeNumber(it.memberId());
				out.writeUuid(group.id());
				out.writeLong(group.facts().lastWriteNanos());
				out.writeNumber(group.facts().sizeBytes());
				ModelCodec.write(out, group.ancestry());
				out.writeNumber(group.epoch());
				out.writeBoolean(group.checked());
				out.writeList(group.replicas(), (writer, replica) -> {
					writer.writeNumber(replica.memberId());
					writer.writeString(replica.address());
				});
				out.writeNumber(group.voters());
				out.writeBoolean(group.hasQuorum());
				ACTIVITIES.write(out, group.activity());
				ModelCodec.write(out, group.logPosition());
				out.writeList(List.copyOf(group.lifecycles().entrySet()), (writer, stage) -> {
					writer.writeNumber(stage.getKey());
					LIFECYCLES.write(writer, stage.getValue());
				});
			}
			case ProbeResult.NoGroup it -> {
				out.writeNumber(NO_GROUP);
				out.writeString(it.address());
				out.writeUuid(it.processId());
				out.writeBoolean(it.hasMemberId());
				out.writeBoolean(it.fetching());
				out.writeBoolean(it.refuses());
				out.writeOptional(it.plan(), ByteWriter::writeUuid);
				out.writeString(it.location());
				out.writeOptional(it.retained(), ModelCodec::write);
			}
			case ProbeResult.Unmarked _, ProbeResult.Unknown _ ->
				throw new IllegalArgumentException("Only the caller of a probe can find " + result);
		}
	}

	static ProbeResult read(ByteReader in) throws MalformedDataException {
		int kind = in.readNumber(OTHER_INSTALLATION);
		if (kind == OTHER_INSTALLATION) {
			return new ProbeResult.OtherInstallation(ModelCodec.readAddress(in));
		}
		if (kind == NO_GROUP) {
			return new ProbeResult.NoGroup(ModelCodec.readAddress(in), in.readUuid(), in.readBoolean(),
					in.readBoolean(), in.readBoolean(), in.readOptional(ByteReader::readUuid),
					in.readString(Placement.MAX_LOCATION_BYTES), in.readOptional(ModelCodec::readViewstamp));
		}
		return new ProbeResult.InGroup(ModelCodec.readAddress(in), in.readNumber(Member.MAX_ID), new GroupSummary(
				new GroupFacts(in.readUuid(), in.readLong(), in.readNumber()), ModelCodec.readAncestry(in),
				in.readNumber(), in.readBoolean(),
				in.readList(MAX_REPLICAS,
						(reader) -> new Member(reader.readNumber(Member.MAX_ID), ModelCodec.readAddress(reader))),
				in.readNumber(MAX_REPLICAS), in.readBoolean(), ACTIVITIES.read(in), ModelCodec.readViewstamp(in),
				readLifecycles(in)));
	}

	private static Map<Integer, Lifecycle> readLifecycles(ByteReader in) throws MalformedDataException {
		Map<Integer, Lifecycle> lifecycles = new HashMap<>();
		for (int left = in.readNumber(MAX_REPLICAS); left > 0; left--) {
			lifecycles.put(in.readNumber(Member.MAX_ID), LIFECYCLES.read(in));
		}
		return lifecycles;
	}

}
