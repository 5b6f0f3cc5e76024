package dev.viewstamped.internal.protocol.replica.session;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import dev.viewstamped.internal.protocol.codec.EnumFormat;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.message.Reply.Outcome;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * A snapshot of the client table, as stored in checkpoints. Without it, a replica that
 * installs a checkpoint would execute requests a second time. Sessions are sorted when
 * written, so that all replicas produce the same bytes.
 *
 * @param sessions the sessions, in any order
 */
public record ClientTableSnapshot(List<SessionSnapshot> sessions) {

	private static final int MAX_LIST = 1 << 20;

	private static final EnumFormat<Outcome> OUTCOMES = EnumFormat.of(Outcome.class);

	public ClientTableSnapshot {
		sessions = List.copyOf(sessions);
	}

	public void write(ByteWriter out) {
		List<SessionSnapshot> sorted = new ArrayList<>(this.sessions);
		sorted.sort(Comparator.comparing(SessionSnapshot::client));
		out.writeList(sorted, ClientTableSnapshot::writeSession);
	}

	public static ClientTableSnapshot read(ByteReader in) throws MalformedDataException {
		return new ClientTableSnapshot(in.readList(MAX_LIST, ClientTableSnapshot::readSession));
	}

	private static void writeSession(ByteWriter out, SessionSnapshot session) {
		out.writeUuid(session.client());
		ModelCodec.write(out, session.opened());
		out.writeNumber(session.maxResultBytes());
		out.writeNumber(session.maxTotalBytes());
		out.writeNumber(session.low());
		out.writeNumber(session.lastOpNumber());
		out.writeLong(session.lastTimestampNanos());
		out.writeList(session.replies(), ClientTableSnapshot::writeReply);
	}

	private static SessionSnapshot readSession(ByteReader in) throws MalformedDataException {
		return new SessionSnapshot(in.readUuid(), ModelCodec.readViewstamp(in), in.readNumber(Integer.MAX_VALUE),
				in.readNumber(), in.readNumber(), in.readNumber(), in.readLong(),
				in.readList(MAX_LIST, ClientTableSnapshot::readReply).toArray(new CachedReply[0]));
	}

	private static void writeReply(ByteWriter out, CachedReply reply) {
		out.writeNumber(reply.requestNumber());
		ModelCodec.write(out, reply.viewstamp());
		OUTCOMES.write(out, reply.outcome());
		out.writeBytes(reply.result());
	}

	private static CachedReply readReply(ByteReader in) throws MalformedDataException {
		return new CachedReply(in.readNumber(), ModelCodec.readViewstamp(in), OUTCOMES.read(in), in.readBytes());
	}

}
