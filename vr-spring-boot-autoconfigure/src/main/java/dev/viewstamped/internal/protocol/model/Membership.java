package dev.viewstamped.internal.protocol.model;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import dev.viewstamped.Viewstamp;
import org.jspecify.annotations.Nullable;

/**
 * The members and standbys of the group, with the members of the epoch before (§7): a
 * function of the executed log, and so the same at all replicas that have executed as
 * much; a part of every checkpoint.
 *
 * @param configuration the members of the latest epoch
 * @param incarnations the life of each member with which the epoch began, in the order of
 * the members: only exactly that life may enter view 0 of the epoch without recovery
 * @param oldConfiguration the members of the epoch before; {@code null} in epoch 0
 * @param epochStart viewstamp of the reconfiguration that ended the epoch before, which
 * is the last op of that epoch; zero in epoch 0
 * @param standbys replicas that follow without a vote, by ascending id
 * @param nextMemberId the id that the next newcomer gets
 * @param checkedEpoch the latest epoch in which CHECKEPOCH (§7.3) was executed: a quorum
 * of its members was normal in it
 * @param versions what the group has agreed that all its members do alike
 */
public record Membership(Configuration configuration, List<Long> incarnations, @Nullable Configuration oldConfiguration,
		Viewstamp epochStart, List<Standby> standbys, int nextMemberId, long checkedEpoch, Versions versions) {

	public Membership {
		incarnations = List.copyOf(incarnations);
		standbys = List.copyOf(standbys);
		if (incarnations.size() != configuration.size()) {
			throw new IllegalArgumentException("Expected one incarnation for each of the " + configuration.size()
					+ " members, but got " + incarnations.size());
		}
	}

	/**
	 * The membership of a group that was formed by the members of its first
	 * configuration.
	 * @param first the first configuration
	 * @return the membership
	 */
	public static Membership first(Configuration first) {
		return new Membership(first, first.members().stream().map((member) -> 0L).toList(), null, Viewstamp.ZERO,
				List.of(), first.maxMemberId() + 1, 0, Versions.FIRST);
	}

	/**
	 * This membership with other versions.
	 * @param agreed what the group has agreed on
	 * @return the membership
	 */
	public Membership withVersions(Versions agreed) {
		return new Membership(this.configuration, this.incarnations, this.oldConfiguration, this.epochStart,
				this.standbys, this.nextMemberId, this.checkedEpoch, agreed);
	}

	/**
	 * The epoch.
	 * @return the number of the latest configuration
	 */
	public long epoch() {
		return this.configuration.epoch();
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
	 * The life of a replica that the group counts on.
	 * @param memberId the id of a member or of a standby
	 * @return the incarnation of a member that may enter the epoch without recovery, or
	 * of the latest process of a standby; -1 if the id has no place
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
	 * The members of the epoch before that take no part in this one.
	 * @return their ids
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

	/**
	 * The standby at an address.
	 * @param address the address
	 * @return the standby; {@code null} if there is none
	 */
	public @Nullable Standby standbyAt(String address) {
		for (Standby standby : this.standbys) {
			if (standby.address().equals(address)) {
				return standby;
			}
		}
		return null;
	}

	/**
	 * The standby of an id.
	 * @param memberId the id
	 * @return the standby; {@code null} if there is none
	 */
	public @Nullable Standby standby(int memberId) {
		for (Standby standby : this.standbys) {
			if (standby.memberId() == memberId) {
				return standby;
			}
		}
		return null;
	}

}
