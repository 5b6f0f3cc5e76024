package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.List;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.codec.VersionedBytes;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.log.LogBase;
import dev.viewstamped.internal.protocol.replica.session.ClientTableSnapshot;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * The protocol's own part of a checkpoint, stored alongside the service's state: the
 * client table, the membership, the history and the time.
 * <p>
 * Members compare the digests of their checkpoints, so these bytes must be identical on
 * all members and depend only on the log. For the initial configuration, the section
 * therefore holds the member IDs but not the addresses, which each member reads from its
 * own settings. For the same reason, the format follows the versions that the group has
 * agreed on, never the build of the writing member.
 *
 * @param timestampNanos the replicated time of the last entry
 * @param lastWriteNanos the replicated time of the last command, or 0 if there was none
 * @param payloadBytes the total size of all commands up to that entry
 * @param history the viewstamps up to that entry
 * @param membership the membership, without member addresses in epoch 0
 * @param clientTable the client table
 */
public record ProtocolSection(long timestampNanos, long lastWriteNanos, long payloadBytes, History history,
		Membership membership, ClientTableSnapshot clientTable) {

	/** The name of the section in a checkpoint. */
	public static final String NAME = "replica";

	public LogBase base() {
		return new LogBase(this.history.viewstamp(this.history.opNumber()), this.timestampNanos, this.history);
	}

	public byte[] encode() {
		ByteWriter out = VersionedBytes.writer(this.membership.versions().protocol());
		out.writeLong(this.timestampNanos);
		out.writeLong(this.lastWriteNanos);
		out.writeNumber(this.payloadBytes);
		ModelCodec.write(out, this.history);
		ModelCodec.write(out, withoutLocalSettings(this.membership));
		this.clientTable.write(out);
		return out.toByteArray();
	}

	/**
	 * Remove the addresses of the first configuration. Each replica reads them from its
	 * own settings, so they can differ between replicas.
	 */
	private static Membership withoutLocalSettings(Membership membership) {
		if (membership.epoch() > 0) {
			return membership;
		}
		List<Member> members = membership.configuration()
			.members()
			.stream()
			.map((member) -> new Member(member.memberId(), ""))
			.toList();
		return membership.withConfiguration(new Configuration(0, members));
	}

	/**
	 * Decode a section.
	 * @param bytes the encoded section
	 * @throws IllegalArgumentException if the bytes are not a section that this version
	 * can read
	 */
	public static ProtocolSection decode(byte[] bytes) {
		try {
			ByteReader in = VersionedBytes.reader(bytes, Versions.NEWEST_PROTOCOL);
			return new ProtocolSection(in.readLong(), in.readLong(), in.readNumber(), ModelCodec.readHistory(in),
					ModelCodec.readMembership(in), ClientTableSnapshot.read(in));
		}
		catch (MalformedDataException ex) {
			throw new IllegalArgumentException("The protocol section cannot be read: " + ex.getMessage(), ex);
		}
	}

}
