package dev.viewstamped.internal.io.storage;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;

/**
 * Encodes and decodes the journal record that holds the persistent protocol state, such
 * as the view-number and the configuration. A later format may add fields at the end of
 * the record, but writes them only after the group has agreed on that format.
 */
final class PersistentStateCodec {

	private PersistentStateCodec() {
	}

	static void write(ByteWriter out, PersistentState state) {
		out.writeUuid(state.groupId());
		ModelCodec.write(out, state.configuration());
		out.writeNumber(state.view());
		out.writeSignedNumber(state.lastNormalView());
		out.writeNumber(state.incarnation());
		ModelCodec.write(out, state.crashVector());
		out.writeNumber(state.commitNumber());
		if (state.protocol() > Versions.OLDEST_PROTOCOL) {
			out.writeNumber(state.protocol());
		}
	}

	static PersistentState read(ByteReader in) throws MalformedDataException {
		return new PersistentState(in.readUuid(), ModelCodec.readConfiguration(in), in.readNumber(),
				in.readSignedNumber(), in.readNumber(), ModelCodec.readCrashVector(in), in.readNumber(),
				(in.remaining() > 0) ? in.readNumber(Integer.MAX_VALUE) : Versions.OLDEST_PROTOCOL);
	}

}
