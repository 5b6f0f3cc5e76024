package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Status of a rolling upgrade.
 *
 * @param build the build that this replica runs
 * @param possible the newest versions that all members and standbys support, according to
 * their latest reports
 * @param waitingFor what the group is waiting for before it upgrades, or {@code null} if
 * no member supports versions newer than the agreed ones
 */
public record UpgradeReport(Build build, Versions possible, @Nullable String waitingFor) {

	/**
	 * The report for a group in which all members support only the versions of the oldest
	 * build.
	 */
	public static final UpgradeReport NONE = new UpgradeReport(Build.OLDEST, Versions.FIRST, null);

}
