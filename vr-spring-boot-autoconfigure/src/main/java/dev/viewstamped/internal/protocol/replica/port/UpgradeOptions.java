package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.Build;

/**
 * Rolling upgrade settings: the versions that this replica supports, and the soak time
 * before the group switches to newer ones.
 *
 * @param build what it runs
 * @param soakNanos how long all members must have been able to do newer versions before
 * the group goes on to them; {@link #NEVER} to leave it to an operator
 */
public record UpgradeOptions(Build build, long soakNanos) {

	/** An operator decides. */
	public static final long NEVER = -1;

	/** A replica that never does more than the oldest build can. */
	public static final UpgradeOptions OLDEST = new UpgradeOptions(Build.OLDEST, NEVER);

}
