package dev.viewstamped;

import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the replica group, as seen by this instance. The group may
 * have changed since, so do not use a status for mutual exclusion. Use
 * {@link ReplicatedLocks} or {@link LeaderLifecycle} for that.
 *
 * @param group the name of the group
 * @param available whether this instance can serve requests: its replica is up to date
 * and in contact with a quorum or, in client mode, it knows the primary
 * @param condition the reason why this instance cannot serve or is not up to date, or
 * {@code null} if none is known
 * @param replica the local replica, or {@code null} in client mode
 * @see GroupMonitor
 */
public record GroupStatus(String group, boolean available, @Nullable GroupCondition condition,
		@Nullable Replica replica) {

	/**
	 * Return whether this instance is the primary and is in contact with a quorum. A
	 * primary that a network partition has isolated returns {@code false} after
	 * {@code vr.timing.view-change-timeout}.
	 * @return whether this instance can commit commands as the primary
	 */
	public boolean isPrimary() {
		return this.available && role() == Role.PRIMARY;
	}

	/**
	 * Return the role of this instance in its current view.
	 * @return the role, which is {@link Role#NONE} in client mode
	 */
	public Role role() {
		return (this.replica != null) ? this.replica.role() : Role.NONE;
	}

	/**
	 * The status of the local replica.
	 *
	 * @param groupId the random ID that the group received when it was bootstrapped, or
	 * {@code null} while the replica does not know it
	 * @param memberId the member ID of the replica, or -1 until a joining replica is
	 * assigned one
	 * @param role the role of the replica in its view
	 * @param view the view-number, which increases with every failover (VR Revisited
	 * §4.2)
	 * @param primary the primary of that view, or {@code null} if it is unknown
	 * @param epoch the epoch, which increases with every reconfiguration (VR Revisited
	 * §7)
	 * @param members the voting members in that epoch
	 * @param hasQuorum whether enough of those members are reachable to serve: a
	 * replication quorum that includes the primary, or else a view-change quorum. By
	 * default, both are a majority
	 */
	public record Replica(@Nullable UUID groupId, int memberId, Role role, long view, @Nullable Member primary,
			long epoch, List<Member> members, boolean hasQuorum) {

		public Replica {
			members = List.copyOf(members);
		}

	}

	/**
	 * A voting member of the group.
	 *
	 * @param memberId the member ID, which is never reused
	 * @param address the address at which other replicas connect to it, as
	 * {@code host:port}
	 */
	public record Member(int memberId, String address) {

	}

	/**
	 * The role of a replica in its view.
	 */
	public enum Role {

		/** Executes commands and decides their order. */
		PRIMARY,

		/**
		 * Applies the log entries of the primary. With discovery, this includes the
		 * instances that do not vote.
		 */
		BACKUP,

		/**
		 * <b>Experimental.</b> Stores the log entries of the primary and votes, but runs
		 * no application code and never becomes the primary.
		 */
		WITNESS,

		/**
		 * The member is neither the primary nor a backup, for example during a view
		 * change or recovery.
		 */
		NONE

	}

}
