package dev.viewstamped.internal.storage;

import java.util.UUID;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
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
		ModelCodec.writeEpochAndMembers(out, state.configuration());
		out.writeNumber(state.view());
		out.writeSignedNumber(state.lastNormalView());
		out.writeNumber(state.incarnation());
		ModelCodec.write(out, state.crashVector());
		out.writeNumber(state.commitNumber());
		int replicationQuorumMax = state.configuration().replicationQuorumMax();
		if (state.protocol() > Versions.OLDEST_PROTOCOL || replicationQuorumMax != Configuration.MAJORITIES) {
			out.writeNumber(state.protocol());
		}
		if (replicationQuorumMax != Configuration.MAJORITIES) {
			out.writeNumber(replicationQuorumMax);
		}
	}

	static PersistentState read(ByteReader in) throws MalformedDataException {
		UUID groupId = in.readUuid();
		Configuration members = ModelCodec.readEpochAndMembers(in);
		long view = in.readNumber();
		long lastNormalView = in.readSignedNumber();
		long incarnation = in.readNumber();
		CrashVector crashVector = ModelCodec.readCrashVector(in);
		long commitNumber = in.readNumber();
		int protocol = (in.remaining() > 0) ? in.readNumber(Integer.MAX_VALUE) : Versions.OLDEST_PROTOCOL;
		Configuration configuration = (in.remaining() > 0) ? ModelCodec.readReplicationQuorumMax(in, members) : members;
		return new PersistentState(groupId, configuration, view, lastNormalView, incarnation, crashVector, commitNumber,
				protocol);
	}

}
