package dev.viewstamped.internal.runtime;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;

/**
 * Static lookups in the group's membership, to find the member ID of this process and the
 * other members and standbys to connect to.
 */
final class MemberLookup {

	/** Indicates that the process has no member ID. */
	static final int NONE = -1;

	private MemberLookup() {
	}

	/**
	 * Find the member ID of a process.
	 * @param membership the group's membership
	 * @param memberId the previous ID of the process; IDs are never reused
	 * @param address the address of the process
	 * @return the member ID, or {@link #NONE} if the process is not a member
	 */
	static int member(Membership membership, int memberId, String address) {
		if (membership.configuration().contains(memberId)) {
			return memberId;
		}
		for (Member member : membership.configuration().members()) {
			if (member.address().equals(address)) {
				return member.memberId();
			}
		}
		return NONE;
	}

	/**
	 * Return the peers that a replica exchanges messages with when it starts.
	 * @param membership the group's membership
	 * @param memberId the replica's own ID
	 * @return the other members and standbys, in ascending ID order
	 */
	static List<Member> others(Membership membership, int memberId) {
		Map<Integer, Member> others = new TreeMap<>();
		membership.configuration().members().forEach((member) -> others.put(member.memberId(), member));
		membership.standbys()
			.forEach((standby) -> others.put(standby.memberId(), new Member(standby.memberId(), standby.address())));
		others.remove(memberId);
		return List.copyOf(others.values());
	}

}
