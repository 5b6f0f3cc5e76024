package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Status of a rolling upgrade: the versions that this replica and the whole group
 * support, and what the upgrade is waiting for.
 *
 * @param build what this replica runs
 * @param possible the newest that all members and standbys can do, as they said last
 * @param waitingFor what the group waits for before it goes on to newer versions;
 * {@code null} if no member can do more than is agreed
 */
public record UpgradeReport(Build build, Versions possible, @Nullable String waitingFor) {

	/** No member can do more than the oldest build. */
	public static final UpgradeReport NONE = new UpgradeReport(Build.OLDEST, Versions.FIRST, null);

}
