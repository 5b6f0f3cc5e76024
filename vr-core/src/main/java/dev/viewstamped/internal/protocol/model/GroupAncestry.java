package dev.viewstamped.internal.protocol.model;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a group that a forced recovery created. Part of the {@link Membership}.
 *
 * @param groupIds the ID of the group, followed by those of its predecessors, latest
 * first. Empty if the group was bootstrapped
 * @param absent the members of the predecessor that have yet to return, in ascending
 * order of ID. They keep their IDs, and become members again without an operator
 * @param succession what the group has inherited, or {@code null} if it has no
 * predecessor
 * @param completeMask a bit for each of the {@link #predecessors()}, starting with the
 * lowest, which is set if its successor has kept all of its acknowledged commands
 */
public record GroupAncestry(List<UUID> groupIds, List<Member> absent, @Nullable Succession succession,
		int completeMask) {

	/** The ancestry of a group that was bootstrapped or restored. */
	public static final GroupAncestry NONE = new GroupAncestry(List.of(), List.of(), null, 0);

	/** The maximum number of group IDs. Earlier predecessors are forgotten. */
	public static final int MAX_GROUPS = 16;

	public GroupAncestry {
		groupIds = List.copyOf(groupIds);
		absent = List.copyOf(absent);
	}

	/**
	 * Return the ancestry of a group that succeeds this one.
	 */
	public GroupAncestry succeededBy(UUID successor, UUID own, List<Member> absentMembers, Succession inherited) {
		return new GroupAncestry(
				Stream.concat(Stream.of(successor, own), predecessors().stream()).limit(MAX_GROUPS).toList(),
				absentMembers, inherited,
				(this.completeMask << 1 | (inherited.complete() ? 1 : 0)) & ((1 << (MAX_GROUPS - 1)) - 1));
	}

	/**
	 * Return the IDs of the groups that this one has replaced, latest first.
	 */
	public List<UUID> predecessors() {
		return this.groupIds.isEmpty() ? List.of() : this.groupIds.subList(1, this.groupIds.size());
	}

	/**
	 * Return whether a replica of the given group loses nothing by joining this one. That
	 * is so if a successor has kept every acknowledged command of that group, or if this
	 * group has directly replaced it with a log that is as recent as the replica's.
	 */
	public boolean hasInherited(UUID groupId, Viewstamp logPosition) {
		int index = predecessors().indexOf(groupId);
		return index >= 0 && this.succession != null && ((this.completeMask >> index & 1) == 1
				|| (index == 0 && logPosition.compareTo(this.succession.position()) <= 0));
	}

	public boolean isAbsent(int memberId) {
		return this.absent.stream().anyMatch((member) -> member.memberId() == memberId);
	}

	/**
	 * Return the ancestry after a reconfiguration. If it only added absent members back,
	 * the others remain absent. After any other change, an operator has chosen the
	 * members, so the list of absent members is cleared.
	 */
	public GroupAncestry after(Configuration before, Configuration next) {
		List<Member> remaining = this.absent.stream().filter((member) -> !next.contains(member.memberId())).toList();
		boolean onlyReturns = next.size() == before.size() + this.absent.size() - remaining.size()
				&& before.members().stream().allMatch((member) -> next.contains(member.memberId()));
		return new GroupAncestry(this.groupIds, onlyReturns ? remaining : List.of(), this.succession,
				this.completeMask);
	}

}
