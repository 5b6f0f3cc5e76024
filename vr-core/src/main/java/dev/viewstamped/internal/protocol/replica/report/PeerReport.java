package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.StateCheck;
import org.jspecify.annotations.Nullable;

/**
 * Report on another member, as seen by this replica.
 *
 * @param memberId the ID of the member
 * @param lag the number of ops that the member has not acknowledged, or -1 if unknown
 * (only the primary knows it)
 * @param roundTripNanos the round-trip time of a ping, or -1 before the first response
 * @param silentNanos the time since the member's last message, or -1 if there has been
 * none
 * @param stopping whether the member last reported that its application is about to stop
 * @param build the build that the member last reported
 * @param status the status that the member last showed, or {@code null} if it is out of
 * contact
 * @param role the role that the member last showed
 * @param obstacle why the member does not acknowledge entries, although it is in contact
 * @param health how far the group can rely on the member
 * @param stateCheck whether the member last reported that its release reads the state
 */
public record PeerReport(int memberId, long lag, long roundTripNanos, long silentNanos, boolean stopping, Build build,
		@Nullable Status status, Role role, Obstacle obstacle, MemberHealth health, StateCheck stateCheck) {

	public PeerReport(int memberId, long lag, long roundTripNanos, long silentNanos, boolean stopping, Build build,
			@Nullable Status status, Role role) {
		this(memberId, lag, roundTripNanos, silentNanos, stopping, build, status, role, Obstacle.NONE,
				MemberHealth.of(status, Obstacle.NONE, false), StateCheck.PASSED);
	}

	public boolean isObstructed() {
		return this.obstacle != Obstacle.NONE;
	}

}
