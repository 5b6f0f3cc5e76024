package dev.viewstamped.internal.protocol.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The members of the group in one epoch (VR Revisited §7), and the sizes of their
 * quorums. Every view-change quorum intersects every replication quorum. Both are
 * majorities unless an operator has limited the replication quorum, as in Flexible Paxos
 * (Howard, Malkhi and Spiegelman, 2016) and TigerBeetle.
 *
 * @param epoch the number of the configuration, starting at 0
 * @param members the members, ordered by member ID
 * @param replicationQuorumMax the upper limit of the replication quorum, or
 * {@link #MAJORITIES}
 */
public record Configuration(long epoch, List<Member> members, int replicationQuorumMax) {

	/** The largest number of members that a reconfiguration accepts. */
	public static final int MAX_MEMBERS = 31;

	/** The smallest number of members that survives the loss of one (§7.1). */
	public static final int MIN_FAULT_TOLERANT = 3;

	/** The {@link #replicationQuorumMax()} of a group whose quorums are majorities. */
	public static final int MAJORITIES = 0;

	/** The smallest replication quorum with which a command survives a member's loss. */
	public static final int MIN_REPLICATION_QUORUM = 2;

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
		if (replicationQuorumMax != MAJORITIES && replicationQuorumMax < MIN_REPLICATION_QUORUM) {
			throw new IllegalArgumentException("A replication quorum cannot be limited to " + replicationQuorumMax);
		}
	}

	public Configuration(long epoch, List<Member> members) {
		this(epoch, members, MAJORITIES);
	}

	public Configuration withMembers(List<Member> others) {
		return new Configuration(this.epoch, others, this.replicationQuorumMax);
	}

	public Configuration withReplicationQuorumMax(int max) {
		return new Configuration(this.epoch, this.members, max);
	}

	/**
	 * Return the number of members, which the paper calls K.
	 */
	public int size() {
		return this.members.size();
	}

	public int majority() {
		return size() / 2 + 1;
	}

	/**
	 * Return how many members must have an entry before it is committed.
	 */
	public int replicationQuorum() {
		return replicationQuorum(size(), this.replicationQuorumMax);
	}

	/**
	 * Return how many members must take part in a view change.
	 */
	public int viewChangeQuorum() {
		return viewChangeQuorum(size(), this.replicationQuorumMax);
	}

	/**
	 * Return the size of a view-change quorum in a group that does not exist yet.
	 * @param size the number of members
	 * @param max the limit of the replication quorum, or {@link #MAJORITIES}
	 */
	public static int viewChangeQuorum(int size, int max) {
		return (max != MAJORITIES) ? size - replicationQuorum(size, max) + 1 : size / 2 + 1;
	}

	private static int replicationQuorum(int size, int max) {
		return (max != MAJORITIES) ? Math.min(max, (size + 1) / 2) : size / 2 + 1;
	}

	/**
	 * Return the primary of the given view.
	 * @return the member ID of the primary
	 */
	public int primary(long view) {
		return this.members.get((int) (view % this.members.size())).memberId();
	}

	public boolean contains(int memberId) {
		return member(memberId) != null;
	}

	public Set<String> addresses() {
		return this.members.stream().map(Member::address).collect(Collectors.toSet());
	}

	public @Nullable Member member(int memberId) {
		for (Member member : this.members) {
			if (member.memberId() == memberId) {
				return member;
			}
		}
		return null;
	}

	public int maxMemberId() {
		return this.members.getLast().memberId();
	}

}
