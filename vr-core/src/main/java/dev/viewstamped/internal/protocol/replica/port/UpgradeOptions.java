package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.Build;

/**
 * Rolling upgrade settings: the versions that this replica supports, and the soak time
 * before the group switches to newer ones.
 *
 * @param build the build that this replica runs
 * @param soakNanos how long all members must have supported newer versions before the
 * group upgrades, or {@link #NEVER} to leave the upgrade to an operator
 */
public record UpgradeOptions(Build build, long soakNanos) {

	/** Never upgrade automatically, and leave the decision to an operator. */
	public static final long NEVER = -1;

	/** The options of a replica that supports only the versions of the oldest build. */
	public static final UpgradeOptions OLDEST = new UpgradeOptions(Build.OLDEST, NEVER);

}
