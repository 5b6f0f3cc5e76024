package dev.viewstamped.internal.protocol.replica.report;

import java.util.UUID;

/**
 * What an operator needs in order to compare two groups, or two copies of a member.
 *
 * @param groupId the ID of the group, which says when it was formed
 * @param lastWriteNanos the replicated time of the last command, or 0 if there was none
 * @param sizeBytes the size of the data as the quota counts it, or 0 if it is unknown
 */
public record GroupFacts(UUID groupId, long lastWriteNanos, long sizeBytes) {

	public static GroupFacts of(ReplicaReport report) {
		return new GroupFacts(report.groupId(), report.statistics().lastWriteNanos(),
				report.statistics().quota().used().totalBytes());
	}

	public boolean hasWrites() {
		return this.lastWriteNanos > 0;
	}

	/** The local replica's side and the other side of a conflict. */
	public record Pair(GroupFacts own, GroupFacts other) {
	}

}
