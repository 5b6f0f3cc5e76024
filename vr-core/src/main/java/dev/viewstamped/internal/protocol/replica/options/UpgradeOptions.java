package dev.viewstamped.internal.protocol.replica.options;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Rolling upgrade settings: the versions that this replica supports, and the soak time
 * before the group switches to newer ones.
 *
 * @param build the build that this replica runs
 * @param soakNanos how long all members must have supported newer versions before the
 * group upgrades, or {@link #NEVER} to leave the upgrade to an operator
 * @param recordsFirstVersions whether a new group writes its versions into a first log
 * entry even if they are only {@link Versions#FIRST}. That entry gives queries and backup
 * files a replicated time before any command has run. If {@code false}, such a group's
 * log starts empty, as in the paper
 */
public record UpgradeOptions(Build build, long soakNanos, boolean recordsFirstVersions) {

	/** Never upgrade automatically, and leave the decision to an operator. */
	public static final long NEVER = -1;

	/** The options of a replica that supports only the versions of the oldest build. */
	public static final UpgradeOptions OLDEST = new UpgradeOptions(Build.OLDEST, NEVER, false);

	public UpgradeOptions(Build build, long soakNanos) {
		this(build, soakNanos, true);
	}

}
