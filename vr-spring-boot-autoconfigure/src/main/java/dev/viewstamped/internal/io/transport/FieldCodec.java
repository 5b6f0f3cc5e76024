package dev.viewstamped.internal.io.transport;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Operation;

/**
 * Encodes and decodes the fields that network messages share, such as headers, log
 * entries and viewstamps.
 */
final class FieldCodec {

	static final EnumFormat<Operation> OPERATIONS = EnumFormat.of(Operation.class).since(10, Operation.UPGRADE);

	static final int MAX_MEMBER_ID = (1 << 16) - 1;

	private static final int MAX_RUNS = 1 << 16;

	private FieldCodec() {
	}

	static void write(FrameWriter out, Header header) {
		out.writeUuid(header.groupId());
		out.writeNumber(header.epoch());
		out.writeNumber(header.view());
		out.writeNumber(header.from());
		out.writeNumber(header.incarnation());
	}

	static Header readHeader(FrameReader in) throws MalformedFrameException {
		return new Header(in.readUuid(), in.readNumber(), in.readNumber(), in.readNumber(MAX_MEMBER_ID),
				in.readNumber());
	}

	static int readMemberIdOrNone(FrameReader in) throws MalformedFrameException {
		return in.readNumber(MAX_MEMBER_ID + 1) - 1;
	}

	static void write(FrameWriter out, Viewstamp viewstamp) {
		out.writeNumber(viewstamp.epoch());
		out.writeNumber(viewstamp.view());
		out.writeNumber(viewstamp.opNumber());
	}

	static Viewstamp readViewstamp(FrameReader in) throws MalformedFrameException {
		return new Viewstamp(in.readNumber(), in.readNumber(), in.readNumber());
	}

	static void write(FrameWriter out, CrashVector vector) {
		out.writeNumber(vector.length());
		for (int i = 0; i < vector.length(); i++) {
			out.writeNumber(vector.get(i));
		}
	}

	static CrashVector readCrashVector(FrameReader in) throws MalformedFrameException {
		long[] incarnations = new long[in.readNumber(Math.min(MAX_MEMBER_ID, in.remaining()))];
		for (int i = 0; i < incarnations.length; i++) {
			incarnations[i] = in.readNumber();
		}
		return CrashVector.of(incarnations);
	}

	static void write(FrameWriter out, History history) {
		write(out, history.begin());
		out.writeList(history.runs(), (to, run) -> {
			to.writeNumber(run.epoch());
			to.writeNumber(run.view());
			to.writeNumber(run.lastOpNumber());
		});
	}

	static History readHistory(FrameReader in) throws MalformedFrameException {
		Viewstamp begin = readViewstamp(in);
		List<History.Run> runs = in.readList(MAX_RUNS,
				(run) -> new History.Run(run.readNumber(), run.readNumber(), run.readNumber()));
		try {
			return new History(begin, runs);
		}
		catch (IllegalArgumentException ex) {
			throw new MalformedFrameException("The runs of a history are not in ascending order");
		}
	}

	static void write(FrameWriter out, Entry entry) {
		out.writeNumber(entry.epoch());
		out.writeNumber(entry.view());
		out.writeNumber(entry.opNumber());
		out.writeLong(entry.timestampNanos());
		OPERATIONS.write(out, entry.operation());
		out.writeUuid(entry.client());
		out.writeNumber(entry.session());
		out.writeNumber(entry.requestNumber());
		out.writeNumber(entry.acknowledged());
		out.writeBytes(entry.payload());
	}

	static List<Entry> readEntries(FrameReader in) throws MalformedFrameException {
		return in.readList(Integer.MAX_VALUE, FieldCodec::readEntry);
	}

	static List<UUID> readUuids(FrameReader in) throws MalformedFrameException {
		return in.readList(MAX_MEMBER_ID, FrameReader::readUuid);
	}

	private static Entry readEntry(FrameReader in) throws MalformedFrameException {
		return new Entry(in.readNumber(), in.readNumber(), in.readNumber(), in.readLong(), OPERATIONS.read(in),
				in.readUuid(), in.readNumber(), in.readNumber(), in.readNumber(), in.readBytes());
	}

}
