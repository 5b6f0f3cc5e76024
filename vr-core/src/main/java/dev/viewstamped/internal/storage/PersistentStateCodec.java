package dev.viewstamped.internal.storage;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.codec.VersionedBytes;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Encodes and decodes the journal record that holds the persistent protocol state, such
 * as the view-number and the configuration. The record is written in the protocol version
 * that the group has agreed on, which omits newer {@link ByteWriter#writeSince} fields.
 * The previous release can therefore still read it after a rollback.
 */
final class PersistentStateCodec {

	private PersistentStateCodec() {
	}

	static void write(ByteWriter record, PersistentState state) {
		// Write the group's protocol version, but at most the newest one of this release
		ByteWriter out = VersionedBytes.writer(Math.min(state.protocol(), record.version()));
		out.writeUuid(state.groupId());
		ModelCodec.write(out, state.configuration());
		out.writeNumber(state.view());
		out.writeNumberOrNone(state.lastNormalView());
		out.writeNumber(state.incarnation());
		ModelCodec.write(out, state.crashVector());
		out.writeNumber(state.commitNumber());
		out.writeNumber(state.protocol());
		record.writeBytes(out.toByteArray());
	}

	static PersistentState read(ByteReader record) throws MalformedDataException {
		ByteReader in = VersionedBytes.reader(record.readBytes(), record.version());
		PersistentState state = new PersistentState(in.readUuid(), ModelCodec.readConfiguration(in), in.readNumber(),
				in.readNumberOrNone(), in.readNumber(), ModelCodec.readCrashVector(in), in.readNumber(),
				in.readNumber(Integer.MAX_VALUE));
		in.expectEnd();
		return state;
	}

}
