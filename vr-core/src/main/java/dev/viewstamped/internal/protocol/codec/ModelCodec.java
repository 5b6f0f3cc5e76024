package dev.viewstamped.internal.protocol.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.MemberProgress;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.PageRange;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * The canonical encoding of each model value, used in messages, in the journal, in the
 * in-memory log and in checkpoints. Add a field with {@link ByteWriter#writeSince}.
 */
public final class ModelCodec {

	public static final EnumFormat<Operation> OPERATIONS = EnumFormat.of(Operation.class);

	public static final int MAX_ADDRESS_BYTES = 1 << 10;

	/** An upper bound on the depth of the tree of pages that holds a checkpoint. */
	public static final int MAX_PATH = 16;

	/** An upper bound on the number of children of a node in a checkpoint's page tree. */
	public static final int MAX_CHILD = (1 << 24) - 1;

	/** An upper bound on every list of members. */
	public static final int MAX_LISTED_MEMBERS = 1 << 10;

	private static final int MAX_RUNS = 1 << 16;

	private static final int MAX_TEXT_BYTES = 1 << 14;

	private static final int MAX_BYTES_PER_CHARACTER = 4;

	private static final EnumFormat<GroupChange.Phase> PHASES = EnumFormat.of(GroupChange.Phase.class);

	private ModelCodec() {
	}

	public static void write(ByteWriter out, Entry entry) {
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

	public static Entry readEntry(ByteReader in) throws MalformedDataException {
		return new Entry(in.readNumber(), in.readNumber(), in.readNumber(), in.readLong(), OPERATIONS.read(in),
				in.readUuid(), in.readNumber(), in.readNumber(), in.readNumber(), in.readBytes());
	}

	public static List<Entry> readEntries(ByteReader in) throws MalformedDataException {
		return in.readList(Integer.MAX_VALUE, ModelCodec::readEntry);
	}

	public static void write(ByteWriter out, Viewstamp viewstamp) {
		out.writeNumber(viewstamp.epoch());
		out.writeNumber(viewstamp.view());
		out.writeNumber(viewstamp.opNumber());
	}

	public static Viewstamp readViewstamp(ByteReader in) throws MalformedDataException {
		return new Viewstamp(in.readNumber(), in.readNumber(), in.readNumber());
	}

	public static void write(ByteWriter out, CrashVector vector) {
		out.writeNumber(vector.size());
		for (int i = 0; i < vector.size(); i++) {
			out.writeNumber(vector.memberId(i));
			out.writeNumber(vector.get(vector.memberId(i)));
		}
	}

	public static CrashVector readCrashVector(ByteReader in) throws MalformedDataException {
		CrashVector vector = CrashVector.of();
		for (int remaining = in.readNumber(MAX_LISTED_MEMBERS); remaining > 0; remaining--) {
			vector = vector.with(in.readNumber(Member.MAX_ID), in.readNumber());
		}
		return vector;
	}

	public static void write(ByteWriter out, History history) {
		write(out, history.begin());
		out.writeList(history.runs(), (to, run) -> {
			to.writeNumber(run.epoch());
			to.writeNumber(run.view());
			to.writeNumber(run.lastOpNumber());
		});
	}

	public static History readHistory(ByteReader in) throws MalformedDataException {
		Viewstamp begin = readViewstamp(in);
		List<History.Run> runs = in.readList(MAX_RUNS,
				(run) -> new History.Run(run.readNumber(), run.readNumber(), run.readNumber()));
		try {
			return new History(begin, runs);
		}
		catch (IllegalArgumentException _) {
			throw new MalformedDataException("The runs of a history are not in ascending order");
		}
	}

	public static void write(ByteWriter out, Configuration configuration) {
		out.writeNumber(configuration.epoch());
		out.writeList(configuration.members(), ModelCodec::write);
		out.writeNumber(configuration.replicationQuorumMax());
	}

	public static Configuration readConfiguration(ByteReader in) throws MalformedDataException {
		long epoch = in.readNumber();
		List<Member> members = in.readList(MAX_LISTED_MEMBERS, ModelCodec::readMember);
		try {
			return new Configuration(epoch, members).withReplicationQuorumMax(in.readNumber(Integer.MAX_VALUE));
		}
		catch (IllegalArgumentException _) {
			throw new MalformedDataException(
					"The members of a configuration are not in ascending order, or its replication quorum is too small");
		}
	}

	public static void write(ByteWriter out, Member member) {
		out.writeNumber(member.memberId());
		out.writeString(member.address());
	}

	public static Member readMember(ByteReader in) throws MalformedDataException {
		return new Member(in.readNumber(Member.MAX_ID), readAddress(in));
	}

	public static int readMemberIdOrNone(ByteReader in) throws MalformedDataException {
		return in.readNumber(Member.MAX_ID + 1) - 1;
	}

	public static List<String> readAddresses(ByteReader in) throws MalformedDataException {
		return in.readList(MAX_LISTED_MEMBERS, ModelCodec::readAddress);
	}

	public static String readAddress(ByteReader in) throws MalformedDataException {
		return in.readString(MAX_ADDRESS_BYTES);
	}

	public static void write(ByteWriter out, Membership membership) {
		write(out, membership.configuration());
		membership.incarnations().forEach(out::writeNumber);
		out.writeOptional(membership.oldConfiguration(), ModelCodec::write);
		write(out, membership.epochStart());
		out.writeList(membership.standbys(), ModelCodec::write);
		out.writeNumber(membership.nextMemberId());
		out.writeNumber(membership.checkedEpoch());
		write(out, membership.versions());
		write(out, membership.ancestry());
	}

	public static void write(ByteWriter out, GroupAncestry ancestry) {
		out.writeList(ancestry.groupIds(), ByteWriter::writeUuid);
		out.writeList(ancestry.absent(), ModelCodec::write);
		Succession succession = ancestry.succession();
		if (succession != null) {
			write(out, succession.position());
			out.writeBoolean(succession.complete());
			out.writeNumber(succession.outOfContactNanos());
			out.writeBoolean(succession.sessionsEnded());
			out.writeBoolean(succession.takeover());
			out.writeNumber(ancestry.completeMask());
		}
	}

	public static GroupAncestry readAncestry(ByteReader in) throws MalformedDataException {
		List<UUID> groupIds = in.readList(GroupAncestry.MAX_GROUPS, ByteReader::readUuid);
		List<Member> absent = in.readList(MAX_LISTED_MEMBERS, ModelCodec::readMember);
		return groupIds.isEmpty() ? new GroupAncestry(groupIds, absent, null, 0)
				: new GroupAncestry(groupIds, absent, new Succession(readViewstamp(in), in.readBoolean(),
						in.readNumber(), in.readBoolean(), in.readBoolean()),
						in.readNumber(1 << GroupAncestry.MAX_GROUPS));
	}

	public static Membership readMembership(ByteReader in) throws MalformedDataException {
		Configuration configuration = readConfiguration(in);
		List<Long> incarnations = readIncarnations(in, configuration);
		Configuration old = in.readOptional(ModelCodec::readConfiguration);
		Viewstamp epochStart = readViewstamp(in);
		List<Standby> standbys = in.readList(MAX_LISTED_MEMBERS, ModelCodec::readStandby);
		return new Membership(configuration, incarnations, old, epochStart, standbys, in.readNumber(Member.MAX_ID + 1),
				in.readNumber(), readVersions(in), readAncestry(in));
	}

	public static List<Long> readIncarnations(ByteReader in, Configuration configuration)
			throws MalformedDataException {
		List<Long> incarnations = new ArrayList<>(configuration.size());
		for (int i = 0; i < configuration.size(); i++) {
			incarnations.add(in.readNumber());
		}
		return incarnations;
	}

	public static void write(ByteWriter out, Standby standby) {
		out.writeNumber(standby.memberId());
		out.writeString(standby.address());
		out.writeUuid(standby.processId());
		out.writeNumber(standby.incarnation());
		out.writeBoolean(standby.leaving());
	}

	public static Standby readStandby(ByteReader in) throws MalformedDataException {
		return new Standby(in.readNumber(Member.MAX_ID), readAddress(in), in.readUuid(), in.readNumber(),
				in.readBoolean());
	}

	public static void write(ByteWriter out, GroupLocation location) {
		out.writeUuid(location.groupId());
		write(out, location.membership());
		out.writeNumber(location.view());
	}

	public static GroupLocation readLocation(ByteReader in) throws MalformedDataException {
		return new GroupLocation(in.readUuid(), readMembership(in), in.readNumber());
	}

	public static void write(ByteWriter out, Versions versions) {
		out.writeNumber(versions.protocol());
		out.writeNumber(versions.level());
	}

	public static Versions readVersions(ByteReader in) throws MalformedDataException {
		return new Versions(in.readNumber(Integer.MAX_VALUE), in.readNumber(Integer.MAX_VALUE));
	}

	public static void write(ByteWriter out, Build build) {
		write(out, build.newest());
		writeText(out, build.release());
	}

	public static Build readBuild(ByteReader in) throws MalformedDataException {
		return new Build(readVersions(in), readText(in));
	}

	public static void write(ByteWriter out, GroupChange change) {
		out.writeNumber(change.epoch());
		PHASES.write(out, change.phase());
		out.writeList(change.members(), (to, member) -> {
			to.writeNumberOrNone(member.memberId());
			to.writeString(member.address());
			writeText(to, member.state());
			to.writeNumberOrNone(member.lag());
		});
		out.writeOptional(change.waitingFor(), ModelCodec::writeText);
	}

	public static GroupChange readChange(ByteReader in) throws MalformedDataException {
		return new GroupChange(in.readNumber(), PHASES.read(in),
				in.readList(MAX_LISTED_MEMBERS, ModelCodec::readProgress), in.readOptional(ModelCodec::readText));
	}

	private static MemberProgress readProgress(ByteReader in) throws MalformedDataException {
		return new MemberProgress(readMemberIdOrNone(in), readAddress(in), readText(in), in.readNumberOrNone());
	}

	/**
	 * Write a human-readable string, truncated to the length that a reader accepts.
	 */
	public static void writeText(ByteWriter out, String text) {
		out.writeString(text.substring(0, Math.min(text.length(), MAX_TEXT_BYTES / MAX_BYTES_PER_CHARACTER)));
	}

	public static String readText(ByteReader in) throws MalformedDataException {
		return in.readString(MAX_TEXT_BYTES);
	}

	public static void write(ByteWriter out, CheckpointId id) {
		write(out, id.viewstamp());
		write(out, id.digest());
	}

	public static CheckpointId readCheckpointId(ByteReader in) throws MalformedDataException {
		return new CheckpointId(readViewstamp(in), readDigest(in));
	}

	private static void write(ByteWriter out, Digest digest) {
		out.writeLong(digest.first());
		out.writeLong(digest.second());
		out.writeLong(digest.third());
		out.writeLong(digest.fourth());
	}

	private static Digest readDigest(ByteReader in) throws MalformedDataException {
		return new Digest(in.readLong(), in.readLong(), in.readLong(), in.readLong());
	}

	public static void write(ByteWriter out, PageRange range) {
		out.writeList(range.path(), (to, child) -> to.writeNumber(child));
		out.writeNumber(range.from());
		out.writeNumber(range.to());
	}

	public static PageRange readRange(ByteReader in) throws MalformedDataException {
		return new PageRange(in.readList(MAX_PATH, (child) -> child.readNumber(MAX_CHILD)), in.readNumber(MAX_CHILD),
				in.readNumber(MAX_CHILD));
	}

}
