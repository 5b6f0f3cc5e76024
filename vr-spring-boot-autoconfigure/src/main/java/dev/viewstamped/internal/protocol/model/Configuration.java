package dev.viewstamped.internal.protocol.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The members of the group in one epoch (VR Revisited §7).
 *
 * @param epoch the number of the configuration, starting at 0
 * @param members the members, ordered by member ID
 */
public record Configuration(long epoch, List<Member> members) {

	/** The largest number of members that a reconfiguration accepts. */
	public static final int MAX_MEMBERS = 31;

	public Configuration {
		members = List.copyOf(members);
		if (members.isEmpty()) {
			throw new IllegalArgumentException("A configuration needs at least one member");
		}
		for (int i = 1; i < members.size(); i++) {
			if (members.get(i).memberId() <= members.get(i - 1).memberId()) {
				throw new IllegalArgumentException("Member IDs must be in ascending order: " + members);
			}
		}
	}

	/**
	 * Return the number of members, which the paper calls K.
	 * @return the number of members
	 */
	public int size() {
		return this.members.size();
	}

	/**
	 * Return the primary of the given view.
	 * @param view the view
	 * @return the member ID of the primary
	 */
	public int primary(long view) {
		return this.members.get((int) (view % this.members.size())).memberId();
	}

	/**
	 * Return whether the given ID belongs to a member.
	 * @param memberId the member ID
	 * @return {@code true} if this configuration contains the member
	 */
	public boolean contains(int memberId) {
		return member(memberId) != null;
	}

	/**
	 * Find a member by ID.
	 * @param memberId the member ID
	 * @return the member, or {@code null} if there is none
	 */
	public @Nullable Member member(int memberId) {
		for (Member member : this.members) {
			if (member.memberId() == memberId) {
				return member;
			}
		}
		return null;
	}

	/**
	 * Return the highest member ID.
	 * @return the ID of the last member
	 */
	public int maxMemberId() {
		return this.members.get(this.members.size() - 1).memberId();
	}

}
