package dev.viewstamped.internal.protocol.replica.port;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.GroupLocation;

/**
 * The protocol metadata that a durable replica persists besides its log, like Raft's hard
 * state: view, last normal view, configuration and incarnation.
 *
 * @param groupId identity of the group
 * @param configuration the members, with the epoch
 * @param view the view
 * @param lastNormalView the last view in which the status was normal
 * @param incarnation number of the replica's life
 * @param crashVector the lives that it knows
 * @param commitNumber op-number up to which entries are known to be committed: a hint, it
 * may be older than the rest
 * @param protocol the version of the protocol that the log has come to, agreed on or not:
 * no release that does not know it may go on from the disk
 */
public record PersistentState(UUID groupId, Configuration configuration, long view, long lastNormalView,
		long incarnation, CrashVector crashVector, long commitNumber, int protocol) {

	/**
	 * Whether they are of the life that a group counts on.
	 * @param location where the group is
	 * @param memberId the id there, of a member or of a standby
	 * @return {@code true} if a process may go on from them
	 */
	public boolean isOfIncarnationIn(GroupLocation location, int memberId) {
		return this.groupId.equals(location.groupId())
				&& this.incarnation == location.membership().incarnation(memberId);
	}

	public PersistentState withCommitNumber(long newCommitNumber) {
		return new PersistentState(this.groupId, this.configuration, this.view, this.lastNormalView, this.incarnation,
				this.crashVector, newCommitNumber, this.protocol);
	}

}
