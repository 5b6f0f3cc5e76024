package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.Obstacle;
import org.jspecify.annotations.Nullable;

/**
 * How far the group can rely on another member or a standby. Reconfiguration, automatic
 * membership management, the Kubernetes controllers and graceful shutdown all use this
 * same classification.
 */
public enum MemberHealth {

	/** The replica is out of contact. */
	SILENT,

	/** The replica has no state, or has not yet reported which release it runs. */
	RECOVERING,

	/** The replica is in contact, but an {@link Obstacle} blocks its acknowledgements. */
	OBSTRUCTED,

	/** The replica acknowledges entries, but is behind. Only the primary can tell. */
	LAGGING,

	/** The replica keeps up with the log. */
	HEALTHY;

	/**
	 * Derive the health of a replica.
	 * @param status the status that it has last shown, or {@code null} if it is out of
	 * contact
	 */
	public static MemberHealth of(@Nullable Status status, Obstacle obstacle, boolean lagging) {
		if (status == null) {
			return SILENT;
		}
		if (status == Status.RECOVERING) {
			return RECOVERING;
		}
		if (obstacle != Obstacle.NONE) {
			return OBSTRUCTED;
		}
		return lagging ? LAGGING : HEALTHY;
	}

	/**
	 * Return whether the replica can be part of a quorum.
	 */
	public boolean acknowledges() {
		return this == LAGGING || this == HEALTHY;
	}

}
