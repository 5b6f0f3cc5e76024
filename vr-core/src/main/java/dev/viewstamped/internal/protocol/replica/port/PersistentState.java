package dev.viewstamped.internal.protocol.replica.port;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.GroupLocation;

/**
 * The protocol metadata that a durable replica persists in addition to its log,
 * comparable to Raft's hard state.
 *
 * @param groupId the group ID
 * @param configuration the members and the epoch
 * @param view the view
 * @param lastNormalView the last view in which the status was normal
 * @param incarnation the replica's incarnation number
 * @param crashVector the latest known incarnation of every member
 * @param commitNumber the op-number up to which entries are known to be committed. This
 * is a hint and may be older than the other values.
 * @param protocol the highest protocol version that the log has reached, whether or not
 * the group has agreed on it. A release that does not support this version must not
 * resume from the disk.
 */
public record PersistentState(UUID groupId, Configuration configuration, long view, long lastNormalView,
		long incarnation, CrashVector crashVector, long commitNumber, int protocol) {

	/**
	 * Return whether this state belongs to the incarnation that a group expects.
	 * @param memberId the ID of a member or standby in that group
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
