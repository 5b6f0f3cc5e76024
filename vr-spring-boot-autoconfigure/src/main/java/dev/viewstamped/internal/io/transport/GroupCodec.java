package dev.viewstamped.internal.io.transport;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.MemberProgress;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Encodes and decodes the fields of network messages that describe the replica group: its
 * configuration, standbys, versions and reconfiguration progress.
 */
final class GroupCodec {

	/** More members than any configuration has. */
	static final int MAX_MEMBERS = 1 << 10;

	/** More standbys than any group has. */
	static final int MAX_STANDBYS = 1 << 8;

	/** Longer than any address. */
	static final int MAX_ADDRESS_BYTES = 1 << 10;

	private static final int MAX_PROGRESSES = 2 * MAX_MEMBERS + MAX_STANDBYS;

	private static final int MAX_TEXT_BYTES = 1 << 14;

	private static final int MAX_BYTES_PER_CHARACTER = 4;

	private static final EnumFormat<GroupChange.Phase> PHASES = EnumFormat.of(GroupChange.Phase.class);

	private GroupCodec() {
	}

	static void write(FrameWriter out, GroupLocation location) {
		out.writeUuid(location.groupId());
		write(out, location.membership());
		out.writeNumber(location.view());
	}

	static GroupLocation readLocation(FrameReader in) throws MalformedFrameException {
		return new GroupLocation(in.readUuid(), readMembership(in), in.readNumber());
	}

	static void write(FrameWriter out, Membership membership) {
		write(out, membership.configuration());
		membership.incarnations().forEach(out::writeNumber);
		out.writeOptional(membership.oldConfiguration(), GroupCodec::write);
		FieldCodec.write(out, membership.epochStart());
		out.writeList(membership.standbys(), GroupCodec::write);
		out.writeNumber(membership.nextMemberId());
		out.writeNumber(membership.checkedEpoch());
		out.writeSince(10, membership.versions(), GroupCodec::write);
	}

	static Membership readMembership(FrameReader in) throws MalformedFrameException {
		Configuration configuration = readConfiguration(in);
		List<Long> incarnations = new ArrayList<>(configuration.size());
		for (int i = 0; i < configuration.size(); i++) {
			incarnations.add(in.readNumber());
		}
		Configuration old = in.readOptional(GroupCodec::readConfiguration);
		Viewstamp epochStart = FieldCodec.readViewstamp(in);
		List<Standby> standbys = in.readList(MAX_STANDBYS, GroupCodec::readStandby);
		return new Membership(configuration, incarnations, old, epochStart, standbys,
				in.readNumber(FieldCodec.MAX_MEMBER_ID + 1), in.readNumber(),
				in.readSince(10, GroupCodec::readVersions, Versions.FIRST));
	}

	static void write(FrameWriter out, Build build) {
		write(out, build.newest());
		writeText(out, build.release());
	}

	static Build readBuild(FrameReader in) throws MalformedFrameException {
		return new Build(readVersions(in), readText(in));
	}

	static void write(FrameWriter out, Versions versions) {
		out.writeNumber(versions.protocol());
		out.writeNumber(versions.level());
	}

	static Versions readVersions(FrameReader in) throws MalformedFrameException {
		return new Versions(in.readNumber(Integer.MAX_VALUE), in.readNumber(Integer.MAX_VALUE));
	}

	/**
	 * Read the versions that a founder supports. An older release does not send them, but
	 * supports the protocol version of its connection.
	 */
	static Versions readFounderVersions(FrameReader in) throws MalformedFrameException {
		return in.readSince(11, GroupCodec::readVersions, new Versions(in.version(), 0));
	}

	static void write(FrameWriter out, GroupChange change) {
		out.writeNumber(change.epoch());
		PHASES.write(out, change.phase());
		out.writeList(change.members(), (to, member) -> {
			to.writeNumberOrNone(member.memberId());
			to.writeString(member.address());
			writeText(to, member.state());
			to.writeNumberOrNone(member.lag());
		});
		out.writeOptional(change.waitingFor(), GroupCodec::writeText);
	}

	static GroupChange readChange(FrameReader in) throws MalformedFrameException {
		return new GroupChange(in.readNumber(), PHASES.read(in), in.readList(MAX_PROGRESSES, GroupCodec::readProgress),
				in.readOptional(GroupCodec::readText));
	}

	static List<String> readAddresses(FrameReader in) throws MalformedFrameException {
		return in.readList(MAX_MEMBERS, GroupCodec::readAddress);
	}

	static String readAddress(FrameReader in) throws MalformedFrameException {
		return in.readString(MAX_ADDRESS_BYTES);
	}

	/**
	 * Write what only people read; so much of it as a reader takes.
	 */
	static void writeText(FrameWriter out, String text) {
		out.writeString(text.substring(0, Math.min(text.length(), MAX_TEXT_BYTES / MAX_BYTES_PER_CHARACTER)));
	}

	static String readText(FrameReader in) throws MalformedFrameException {
		return in.readString(MAX_TEXT_BYTES);
	}

	private static void write(FrameWriter out, Configuration configuration) {
		out.writeNumber(configuration.epoch());
		out.writeList(configuration.members(), (to, member) -> {
			to.writeNumber(member.memberId());
			to.writeString(member.address());
		});
	}

	private static Configuration readConfiguration(FrameReader in) throws MalformedFrameException {
		long epoch = in.readNumber();
		List<Member> members = in.readList(MAX_MEMBERS,
				(member) -> new Member(member.readNumber(FieldCodec.MAX_MEMBER_ID), readAddress(member)));
		try {
			return new Configuration(epoch, members);
		}
		catch (IllegalArgumentException ex) {
			throw new MalformedFrameException("The members of a configuration are not in ascending order");
		}
	}

	private static void write(FrameWriter out, Standby standby) {
		out.writeNumber(standby.memberId());
		out.writeString(standby.address());
		out.writeUuid(standby.boot());
		out.writeNumber(standby.incarnation());
	}

	private static Standby readStandby(FrameReader in) throws MalformedFrameException {
		return new Standby(in.readNumber(FieldCodec.MAX_MEMBER_ID), readAddress(in), in.readUuid(), in.readNumber());
	}

	private static MemberProgress readProgress(FrameReader in) throws MalformedFrameException {
		return new MemberProgress(in.readNumber(FieldCodec.MAX_MEMBER_ID + 1) - 1, readAddress(in), readText(in),
				in.readNumberOrNone());
	}

}
