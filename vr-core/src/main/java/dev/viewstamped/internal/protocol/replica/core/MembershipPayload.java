package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.codec.EnumFormat;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.codec.VersionedBytes;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.model.MembershipDecision.Reason;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Payloads of the log entries that change the membership (§7), and their effect when they
 * are applied. The effect depends only on the previous membership and the entry.
 */
public final class MembershipPayload {

	/** The client ID of entries that the primary creates itself. */
	public static final UUID PRIMARY = Header.NO_GROUP;

	public static final int MAX_ADDRESS_CHARS = 300;

	private static final EnumFormat<Reason> REASONS = EnumFormat.of(Reason.class);

	private MembershipPayload() {
	}

	/**
	 * Admits a new process as a standby.
	 *
	 * @param address the address of the process
	 * @param processId the process ID
	 * @param displaced the ID of the standby to remove, or -1 for none
	 * @param absent the ID under which the process is
	 * {@linkplain dev.viewstamped.internal.protocol.model.GroupAncestry#absent() absent},
	 * or -1 if it is not a member that is missing since a forced recovery
	 * @param newId whether the process gets a new ID even at the address of a standby
	 */
	public record NewStandby(String address, UUID processId, int displaced, int absent, boolean newId) {

		/**
		 * Return the membership after this entry. A new process at the address of an
		 * existing standby becomes the next incarnation of that standby, unless {@code
		 * displaced} names that standby for removal.
		 */
		Membership applyTo(Membership before) {
			List<Standby> standbys = new ArrayList<>(before.standbys());
			Standby same = this.newId ? before.standbyOf(this.processId) : before.standbyAt(this.address);
			Standby known = (this.absent >= 0) ? before.standby(this.absent) : same;
			if (known != null && known.processId().equals(this.processId)) {
				return before;
			}
			int nextMemberId = before.nextMemberId();
			if (known != null && known.memberId() != this.displaced) {
				standbys.set(standbys.indexOf(known),
						new Standby(known.memberId(), this.address, this.processId, known.incarnation() + 1));
			}
			else {
				standbys.removeIf((standby) -> standby.memberId() == this.displaced);
				if (standbys.size() >= Membership.MAX_STANDBYS) {
					standbys.removeFirst();
				}
				int memberId = (this.absent >= 0) ? this.absent : nextMemberId++;
				standbys.add(new Standby(memberId, this.address, this.processId, 0));
				standbys.sort(Comparator.comparingInt(Standby::memberId));
			}
			return new Membership(before.configuration(), before.incarnations(), before.oldConfiguration(),
					before.epochStart(), standbys, nextMemberId, before.checkedEpoch(), before.versions(),
					before.ancestry());
		}

		public byte[] encode(int protocol) {
			ByteWriter out = VersionedBytes.writer(protocol);
			out.writeString(this.address);
			out.writeUuid(this.processId);
			out.writeInt(this.displaced);
			out.writeInt(this.absent);
			out.writeBoolean(this.newId);
			return out.toByteArray();
		}

		public static NewStandby decode(byte[] payload) {
			return read(payload, (in) -> new NewStandby(ModelCodec.readAddress(in), in.readUuid(), in.readInt(),
					in.readInt(), in.readBoolean()));
		}

	}

	/**
	 * Ends the current epoch and starts the next.
	 *
	 * @param next the members of the new epoch
	 * @param incarnations the incarnation of each member that may enter the epoch without
	 * recovery
	 * @param replaced the members of the ending epoch, including their addresses, which
	 * are not part of the replicated state in epoch 0
	 * @param reason why the members change
	 * @param demoted the members of the ending epoch that stay as standbys
	 */
	public record Change(Configuration next, List<Long> incarnations, Configuration replaced, Reason reason,
			List<Standby> demoted) {

		public Change {
			incarnations = List.copyOf(incarnations);
		}

		public Change(Configuration next, List<Long> incarnations, Configuration replaced) {
			this(next, incarnations, replaced, Reason.REQUESTED, List.of());
		}

		public MembershipDecision decision() {
			return new MembershipDecision(this.reason,
					this.replaced.members()
						.stream()
						.filter((member) -> !this.next.contains(member.memberId()))
						.findFirst()
						.orElse(null),
					this.next.members()
						.stream()
						.filter((member) -> !this.replaced.contains(member.memberId()))
						.toList());
		}

		Membership applyTo(Membership before, Viewstamp viewstamp) {
			List<Standby> standbys = new ArrayList<>(before.standbys());
			standbys.removeIf((standby) -> this.next.contains(standby.memberId()));
			standbys.addAll(this.demoted);
			standbys.sort(Comparator.comparingInt(Standby::memberId));
			return new Membership(this.next, this.incarnations, this.replaced, viewstamp, standbys,
					before.nextMemberId(), before.checkedEpoch(), before.versions(),
					before.ancestry().after(before.configuration(), this.next));
		}

		public byte[] encode(int protocol) {
			ByteWriter out = VersionedBytes.writer(protocol);
			ModelCodec.write(out, this.next);
			this.incarnations.forEach(out::writeNumber);
			ModelCodec.write(out, this.replaced);
			REASONS.write(out, this.reason);
			out.writeList(this.demoted, ModelCodec::write);
			return out.toByteArray();
		}

		public static Change decode(byte[] payload) {
			return read(payload, (in) -> {
				Configuration next = ModelCodec.readConfiguration(in);
				return new Change(next, ModelCodec.readIncarnations(in, next), ModelCodec.readConfiguration(in),
						REASONS.read(in), in.readList(Configuration.MAX_MEMBERS, ModelCodec::readStandby));
			});
		}

	}

	/**
	 * Removes a standby, or marks it as leaving. A leaving standby still follows the log,
	 * so that its application can finish its requests.
	 *
	 * @param replica the standby
	 * @param reason why the standby is removed
	 */
	public record Dismissal(Member replica, Reason reason) {

		Membership applyTo(Membership before) {
			int id = this.replica.memberId();
			List<Standby> standbys = before.standbys()
				.stream()
				.filter((it) -> it.memberId() != id || this.reason == Reason.LEAVING_STANDBY)
				.map((it) -> (it.memberId() == id) ? it.asLeaving() : it)
				.toList();

			return new Membership(before.configuration(), before.incarnations(), before.oldConfiguration(),
					before.epochStart(), standbys, before.nextMemberId(), before.checkedEpoch(), before.versions(),
					before.ancestry());
		}

		public MembershipDecision decision() {
			return new MembershipDecision(this.reason, this.replica, List.of());
		}

		public byte[] encode(int protocol) {
			ByteWriter out = VersionedBytes.writer(protocol);
			ModelCodec.write(out, this.replica);
			REASONS.write(out, this.reason);
			return out.toByteArray();
		}

		public static Dismissal decode(byte[] payload) {
			return read(payload, (in) -> new Dismissal(ModelCodec.readMember(in), REASONS.read(in)));
		}

	}

	/**
	 * Upgrades the group to newer versions.
	 *
	 * @param versions the versions that all members support
	 */
	public record NewVersions(Versions versions) {

		/**
		 * Return the membership after this entry. Versions never decrease.
		 */
		Membership applyTo(Membership before) {
			return before.withVersions(before.versions().union(this.versions));
		}

		/**
		 * Encode the payload in the oldest protocol format, so that a replica that is too
		 * old for the upgrade can still read the required versions and report why it
		 * stops.
		 */
		public byte[] encode() {
			ByteWriter out = VersionedBytes.writer(Versions.OLDEST_PROTOCOL);
			ModelCodec.write(out, this.versions);
			return out.toByteArray();
		}

		public static NewVersions decode(byte[] payload) {
			return read(payload, (in) -> new NewVersions(ModelCodec.readVersions(in)));
		}

	}

	private static <T> T read(byte[] payload, ByteReader.Decoder<T> decoder) {
		try {
			ByteReader in = VersionedBytes.reader(payload, Versions.NEWEST_PROTOCOL);
			T value = decoder.read(in);
			in.expectEnd();
			return value;
		}
		catch (MalformedDataException ex) {
			throw new IllegalArgumentException("Cannot decode a membership entry: " + ex.getMessage(), ex);
		}
	}

}
