package dev.viewstamped.internal.protocol.model;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import org.jspecify.annotations.Nullable;

/**
 * The members and standbys of the group, and the members of the previous epoch (§7). The
 * membership is a function of the applied log, so it is identical on all replicas that
 * have applied the same entries. It is part of every checkpoint.
 *
 * @param configuration the members of the latest epoch
 * @param incarnations the incarnation of each member at the start of the epoch, in member
 * order. Only that exact incarnation may enter view 0 of the epoch without recovery
 * @param oldConfiguration the members of the previous epoch, or {@code null} in epoch 0
 * @param epochStart the viewstamp of the reconfiguration that was the last entry of the
 * previous epoch, or zero in epoch 0
 * @param standbys the non-voting replicas, ordered by ID
 * @param nextMemberId the ID for the next process that joins
 * @param checkedEpoch the latest epoch in which CHECKEPOCH (§7.3) was applied, which
 * shows that a quorum of its members had normal status
 * @param versions the versions that the group has agreed to use
 * @param ancestry the groups that this one has replaced in forced recoveries
 */
public record Membership(Configuration configuration, List<Long> incarnations, @Nullable Configuration oldConfiguration,
		Viewstamp epochStart, List<Standby> standbys, int nextMemberId, long checkedEpoch, Versions versions,
		GroupAncestry ancestry) {

	/** The number of standbys at which a group admits no more. */
	public static final int MAX_STANDBYS = 16;

	public Membership {
		incarnations = List.copyOf(incarnations);
		standbys = List.copyOf(standbys);
		if (incarnations.size() != configuration.size()) {
			throw new IllegalArgumentException("Expected one incarnation for each of the " + configuration.size()
					+ " members, but got " + incarnations.size());
		}
	}

	public static Membership first(Configuration first) {
		return new Membership(first, first.members().stream().map((_) -> 0L).toList(), null, Viewstamp.ZERO, List.of(),
				first.maxMemberId() + 1, 0, Versions.FIRST, GroupAncestry.NONE);
	}

	public Membership withVersions(Versions agreed) {
		return new Membership(this.configuration, this.incarnations, this.oldConfiguration, this.epochStart,
				this.standbys, this.nextMemberId, this.checkedEpoch, agreed, this.ancestry);
	}

	/**
	 * Return a copy of this membership with the same members at other addresses.
	 */
	public Membership withConfiguration(Configuration other) {
		return new Membership(other, this.incarnations, this.oldConfiguration, this.epochStart, this.standbys,
				this.nextMemberId, this.checkedEpoch, this.versions, this.ancestry);
	}

	public long epoch() {
		return this.configuration.epoch();
	}

	/** Return the members, followed by the standbys. */
	public List<Member> replicas() {
		return Stream
			.concat(this.configuration.members().stream(),
					this.standbys.stream().map((it) -> new Member(it.memberId(), it.address())))
			.toList();
	}

	/**
	 * Return the incarnations with which the members started this epoch.
	 * @return the incarnations by member ID
	 */
	public CrashVector crashVector() {
		CrashVector known = CrashVector.of();
		for (int i = 0; i < this.configuration.size(); i++) {
			known = known.with(this.configuration.members().get(i).memberId(), this.incarnations.get(i));
		}
		return known;
	}

	/**
	 * Return the incarnation that the group has recorded for a replica. For a member,
	 * this is the one with which it started the epoch. For a standby, it is the latest
	 * admitted.
	 * @return the incarnation, or -1 if the replica is neither a member nor a standby
	 */
	public long incarnation(int memberId) {
		List<Member> members = this.configuration.members();
		for (int i = 0; i < members.size(); i++) {
			if (members.get(i).memberId() == memberId) {
				return this.incarnations.get(i);
			}
		}
		Standby standby = standby(memberId);
		return (standby != null) ? standby.incarnation() : -1;
	}

	/**
	 * Return the members of the previous epoch that are neither members nor standbys in
	 * this one.
	 * @return their member IDs
	 */
	public Set<Integer> replaced() {
		Set<Integer> replaced = new TreeSet<>();
		if (this.oldConfiguration != null) {
			this.oldConfiguration.members().forEach((member) -> replaced.add(member.memberId()));
		}
		this.configuration.members().forEach((member) -> replaced.remove(member.memberId()));
		this.standbys.forEach((standby) -> replaced.remove(standby.memberId()));
		return replaced;
	}

	public @Nullable Standby standbyAt(String address) {
		for (Standby standby : this.standbys) {
			if (standby.address().equals(address)) {
				return standby;
			}
		}
		return null;
	}

	public @Nullable Standby standbyOf(UUID processId) {
		return this.standbys.stream().filter((it) -> it.processId().equals(processId)).findFirst().orElse(null);
	}

	public boolean isLeaving(int memberId) {
		Standby standby = standby(memberId);
		return standby != null && standby.leaving();
	}

	public @Nullable Standby standby(int memberId) {
		for (Standby standby : this.standbys) {
			if (standby.memberId() == memberId) {
				return standby;
			}
		}
		return null;
	}

}
