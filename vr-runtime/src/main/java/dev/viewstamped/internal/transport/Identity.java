package dev.viewstamped.internal.transport;

import java.net.URI;
import java.util.UUID;
import java.util.regex.Pattern;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Identity of a process in the handshake: its group, member ID and address.
 *
 * @param group the name of the group
 * @param memberId the member ID, or {@link TransportSettings#NO_MEMBER} for a client or a
 * process that has not joined yet
 * @param processId the unique ID of the process
 * @param memberCount the number of members in the initial configuration, or 0 for a
 * process that joined a running group and was not given that list
 * @param members the member list as a string
 * @param address the address of the process as known to the group; empty if the process
 * accepts no connections or its address is not known yet
 * @param installation the fully qualified name under which a replica discovers the
 * others, or an empty string
 * @param joined the group that the replica is in
 */
record Identity(String group, int memberId, UUID processId, int memberCount, String members, String address,
		String installation, Group joined) {

	private static final String UNKNOWN_PORT = ":0";

	/**
	 * Matches the number at the end of a group's name, as in {@code shop-2}. If an
	 * application has several groups, all but group 0 have such a suffix.
	 */
	private static final Pattern GROUP_NUMBER = Pattern.compile("-\\d{1,2}$");

	private static final int MAX_GROUP_BYTES = 1 << 10;

	private static final int MAX_MEMBERS_BYTES = 1 << 13;

	static Identity of(TransportSettings settings, MemberAddresses addresses, int memberId, UUID processId,
			String address, String installation, Group joined) {
		String members = (settings.memberCount() > 0) ? addresses.describe() : "";
		return new Identity(settings.group(), memberId, processId, settings.memberCount(),
				members.substring(0, Math.min(members.length(), MAX_MEMBERS_BYTES / 4)),
				(address.length() <= ModelCodec.MAX_ADDRESS_BYTES / 4) ? address : "", installation, joined);
	}

	static Identity read(ByteReader in) throws MalformedDataException {
		return new Identity(in.readString(MAX_GROUP_BYTES), in.readNumber(Member.MAX_ID) - 1, in.readUuid(),
				in.readNumber(Member.MAX_ID), in.readString(MAX_MEMBERS_BYTES), ModelCodec.readAddress(in),
				in.readString(MAX_GROUP_BYTES), new Group(in.readUuid(), in.readBoolean()));
	}

	void write(ByteWriter out) {
		out.writeString(this.group);
		out.writeNumberOrNone(this.memberId);
		out.writeUuid(this.processId);
		out.writeNumber(this.memberCount);
		out.writeString(this.members);
		out.writeString(this.address);
		out.writeString(this.installation);
		out.writeUuid(this.joined.id());
		out.writeBoolean(this.joined.reconfigured());
	}

	/**
	 * Describe the process for use in a message.
	 * @return for example {@code member 1} or {@code a client}
	 */
	String describe() {
		return (this.memberId == TransportSettings.NO_MEMBER) ? "a client" : "member " + this.memberId;
	}

	boolean hasGroup() {
		return !this.joined.id().equals(Header.NO_GROUP);
	}

	/** Return the ID, and the address as host:port. */
	Member member() {
		return new Member(this.memberId,
				this.address.contains("://") ? MemberAddresses.hostAndPort(URI.create(this.address)) : this.address);
	}

	/**
	 * Return whether this replica's group exists, and explains why another has a
	 * different list: the members have changed, or only their order has. Such a list can
	 * be rolled out.
	 */
	private boolean overridesListOf(Identity other) {
		return hasGroup() && (this.joined.reconfigured() || StringUtils.commaDelimitedListToSet(this.members)
			.equals(StringUtils.commaDelimitedListToSet(other.members)));
	}

	/**
	 * Check that the two ends of a connection are compatible.
	 * @return the reason to refuse the connection, or {@code null} if there is none
	 */
	static @Nullable Refusal compare(Identity own, Identity other) {
		if (!own.group().equals(other.group())) {
			return new Refusal(Refusal.Reason.GROUP_MISMATCH,
					StringUtils.capitalize(own.describe()) + " belongs to group '" + own.group() + "', but "
							+ other.describe() + " belongs to group '" + other.group() + "'. "
							+ remedy(own.group(), other.group()));
		}
		if (Probe.differ(own.installation(), other.installation())) {
			return new Refusal(Refusal.Reason.GROUP_MISMATCH,
					"The instance at %s belongs to the installation '%s', but the one at %s to '%s'. They stay apart. If they are meant to be one group, give them the same vr.discovery.dns"
						.formatted(own.address(), own.installation(), other.address(), other.installation()));
		}
		boolean members = hasList(own) && hasList(other) && !own.overridesListOf(other) && !other.overridesListOf(own);
		if (members && (own.memberCount() != other.memberCount() || listsDiffer(own.members(), other.members()))) {
			return new Refusal(Refusal.Reason.MEMBER_MISMATCH,
					StringUtils.capitalize(own.describe()) + " has vr.members=" + own.members() + ", but "
							+ other.describe() + " has vr.members=" + other.members()
							+ ". Set vr.members to the same list on all replicas");
		}
		return null;
	}

	/**
	 * Check that the member that responded is the expected one. A higher ID that is not
	 * an initial member's means that the expected member has been replaced. Any other
	 * unexpected ID is a misconfiguration.
	 * @param initialMemberCount the number of members in the initial configuration
	 * @return the reason to refuse the connection, or {@code null} if there is none
	 */
	static @Nullable Refusal compare(String targetAddress, int expected, int actual, int initialMemberCount) {
		if (expected == actual) {
			return null;
		}
		if (actual == TransportSettings.NO_MEMBER) {
			return new Refusal(Refusal.Reason.NOT_THERE, "Expected member " + expected + " at " + targetAddress
					+ ", but the process there has no member ID yet");
		}
		if (actual > expected && actual >= initialMemberCount) {
			return new Refusal(Refusal.Reason.NOT_THERE, "Expected member " + expected + " at " + targetAddress
					+ ", but the process there is now member " + actual);
		}
		return new Refusal(Refusal.Reason.MEMBER_MISMATCH,
				"Expected member " + expected + " at " + targetAddress + ", but found member " + actual
						+ ". Correct vr.member-id of that process, or the order of vr.members");
	}

	private static String remedy(String ownGroup, String otherGroup) {
		boolean sameApplication = GROUP_NUMBER.matcher(ownGroup)
			.replaceFirst("")
			.equals(GROUP_NUMBER.matcher(otherGroup).replaceFirst(""));
		return "Set vr.group to the same name on all instances"
				+ (sameApplication ? ", and vr.groups.number to the same number on all members of a group. "
						+ "The vr.members of a client and vr.groups.first must list members of group 0" : "");
	}

	private static boolean hasList(Identity identity) {
		return identity.memberId() >= 0 && identity.memberCount() > 0;
	}

	private static boolean listsDiffer(String own, String other) {
		return !own.equals(other) && !hasUnknownPort(own) && !hasUnknownPort(other);
	}

	static boolean hasUnknownPort(String members) {
		return (members + ",").contains(UNKNOWN_PORT + ",");
	}

	/** The ID of a group, and whether it has left its first epoch. */
	record Group(UUID id, boolean reconfigured) {

		static final Group NONE = new Group(Header.NO_GROUP, false);

	}

}
