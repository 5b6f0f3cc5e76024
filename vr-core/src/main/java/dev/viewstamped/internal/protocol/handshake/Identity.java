package dev.viewstamped.internal.protocol.handshake;

import java.net.URI;
import java.util.UUID;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Identity of a process in the handshake: its group, member ID and address.
 *
 * @param group the name of the group
 * @param memberId the member ID, or {@link #NO_MEMBER} for a client or a process that has
 * not joined yet
 * @param processId the unique ID of the process
 * @param memberCount the number of members in the initial configuration, or 0 for a
 * process that joined a running group and was not given that list
 * @param members the member list as a string
 * @param address the address of the process as known to the group; empty if the process
 * accepts no connections or its address is not known yet
 * @param installation the fully qualified name under which a replica discovers the
 * others, or an empty string
 * @param movable whether the process is its directory, and so may run at any address
 * @param joined the group that the replica is in
 */
public record Identity(String group, int memberId, UUID processId, int memberCount, String members, String address,
		String installation, boolean movable, Group joined) {

	/** The member ID of a process that has none. */
	public static final int NO_MEMBER = -1;

	private static final String UNKNOWN_PORT = ":0";

	private static final int MAX_GROUP_BYTES = 1 << 10;

	private static final int MAX_MEMBERS_BYTES = 1 << 13;

	public Identity {
		members = members.substring(0, Math.min(members.length(), MAX_MEMBERS_BYTES / 4));
		address = (address.length() <= ModelCodec.MAX_ADDRESS_BYTES / 4) ? address : "";
	}

	public static Identity read(ByteReader in) throws MalformedDataException {
		return new Identity(in.readString(MAX_GROUP_BYTES), in.readNumber(Member.MAX_ID) - 1, in.readUuid(),
				in.readNumber(Member.MAX_ID), in.readString(MAX_MEMBERS_BYTES), ModelCodec.readAddress(in),
				in.readString(MAX_GROUP_BYTES), in.readBoolean(), new Group(in.readUuid(), in.readBoolean()));
	}

	public void write(ByteWriter out) {
		out.writeString(this.group);
		out.writeNumberOrNone(this.memberId);
		out.writeUuid(this.processId);
		out.writeNumber(this.memberCount);
		out.writeString(this.members);
		out.writeString(this.address);
		out.writeString(this.installation);
		out.writeBoolean(this.movable);
		out.writeUuid(this.joined.id());
		out.writeBoolean(this.joined.reconfigured());
	}

	/**
	 * Describe the process for use in a message.
	 * @return for example {@code member 1} or {@code a client}
	 */
	public String describe() {
		return (this.memberId == NO_MEMBER) ? "a client" : "member " + this.memberId;
	}

	boolean hasGroup() {
		return !this.joined.id().equals(Header.NO_GROUP);
	}

	/** Return the ID, and the address as host:port. */
	public Member member() {
		return new Member(this.memberId, hostAndPort(this.address));
	}

	/**
	 * Return an address, which may be a URL, as users write it: {@code localhost:9001}.
	 */
	public static String hostAndPort(String address) {
		if (!address.contains("://")) {
			return address;
		}
		URI uri = URI.create(address);
		if (uri.getHost() == null) {
			return String.valueOf(uri.getAuthority());
		}
		return (uri.getPort() < 0) ? uri.getHost() : uri.getHost() + ":" + uri.getPort();
	}

	boolean hasList() {
		return this.memberId >= 0 && this.memberCount > 0;
	}

	static boolean hasUnknownPort(String members) {
		return (members + ",").contains(UNKNOWN_PORT + ",");
	}

	/** The ID of a group, and whether it has left its first epoch. */
	public record Group(UUID id, boolean reconfigured) {

		public static final Group NONE = new Group(Header.NO_GROUP, false);

	}

}
