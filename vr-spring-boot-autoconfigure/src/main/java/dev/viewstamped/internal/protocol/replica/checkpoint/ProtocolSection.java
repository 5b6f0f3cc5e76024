package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.core.MembershipFormat;
import dev.viewstamped.internal.protocol.replica.log.LogBase;
import dev.viewstamped.internal.protocol.replica.session.ClientTableSnapshot;

/**
 * The protocol's own part of a checkpoint, beside the state of the service: client table,
 * membership, history and time. A function of the log alone, so that its bytes are the
 * same at all members: of the first configuration it has the ids of the members and not
 * the addresses, which each of them reads from its own settings. What has to be written
 * differently follows the versions that the group has agreed on, never the build of the
 * member that writes it: members compare the digests of their checkpoints.
 *
 * @param timestampNanos replicated time of the last entry
 * @param payloadBytes bytes of all commands up to it
 * @param history viewstamps up to it
 * @param membership who takes part; in epoch 0 without addresses of members
 * @param clientTable the client table
 */
public record ProtocolSection(long timestampNanos, long payloadBytes, History history, Membership membership,
		ClientTableSnapshot clientTable) {

	/** Name of the section in a checkpoint. */
	static final String NAME = "replica";

	/** Format of the first versions, without them. */
	private static final int FIRST_FORMAT = 3;

	/** Format of all later versions, which begins with them. */
	private static final int FORMAT = 4;

	public LogBase base() {
		return new LogBase(this.history.viewstamp(this.history.opNumber()), this.timestampNanos, this.history);
	}

	public byte[] encode() {
		try {
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			DataOutputStream out = new DataOutputStream(bytes);
			Versions versions = this.membership.versions();
			if (versions.equals(Versions.FIRST)) {
				out.writeInt(FIRST_FORMAT);
			}
			else {
				out.writeInt(FORMAT);
				out.writeInt(versions.protocol());
				out.writeInt(versions.level());
			}
			out.writeLong(this.timestampNanos);
			out.writeLong(this.payloadBytes);
			ClientTableSnapshot.write(out, this.history.begin());
			out.writeInt(this.history.runs().size());
			for (History.Run run : this.history.runs()) {
				ClientTableSnapshot.write(out, new Viewstamp(run.epoch(), run.view(), run.lastOpNumber()));
			}
			MembershipFormat.write(out, this.membership);
			this.clientTable.write(out);
			return bytes.toByteArray();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Read a section.
	 * @param bytes its bytes
	 * @return the section
	 * @throws IllegalArgumentException if they are not those of a section that this
	 * version can read
	 */
	public static ProtocolSection decode(byte[] bytes) {
		try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
			int format = in.readInt();
			if (format != FIRST_FORMAT && format != FORMAT) {
				throw new IllegalArgumentException("The protocol section has format " + format
						+ ", but this version only reads formats " + FIRST_FORMAT + " and " + FORMAT);
			}
			Versions versions = (format == FIRST_FORMAT) ? Versions.FIRST : new Versions(in.readInt(), in.readInt());
			if (versions.protocol() > Versions.NEWEST_PROTOCOL) {
				throw new IllegalArgumentException("The protocol section requires " + versions
						+ ", but this version only supports up to protocol " + Versions.NEWEST_PROTOCOL);
			}
			long timestampNanos = in.readLong();
			long payloadBytes = in.readLong();
			Viewstamp begin = ClientTableSnapshot.readViewstamp(in);
			int runs = ClientTableSnapshot.readCount(in, LogBase.MAX_RUNS);
			List<History.Run> history = new ArrayList<>();
			for (int i = 0; i < runs; i++) {
				Viewstamp last = ClientTableSnapshot.readViewstamp(in);
				history.add(new History.Run(last.epoch(), last.view(), last.opNumber()));
			}
			Membership membership = MembershipFormat.readMembership(in, versions);
			return new ProtocolSection(timestampNanos, payloadBytes, new History(begin, history), membership,
					ClientTableSnapshot.read(in));
		}
		catch (IOException ex) {
			throw new IllegalArgumentException("The protocol section is truncated or damaged: " + ex.getMessage(), ex);
		}
	}

}
