package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.internal.protocol.model.Digest;
import org.jspecify.annotations.Nullable;

/**
 * A replica's checkpoint statistics.
 *
 * @param opNumber the last op-number that the latest checkpoint covers, or 0 if there is
 * none
 * @param digest the digest of the latest checkpoint, or {@code null} if there is none
 * @param ageNanos the time since the latest checkpoint was completed or received from
 * another member, or 0 if there is none
 * @param taken the number of checkpoints that this process has taken
 * @param longestPauseNanos the longest time for which taking a checkpoint blocked the
 * event loop
 * @param divergences the number of times that another member's state was found to differ
 */
public record CheckpointReport(long opNumber, @Nullable Digest digest, long ageNanos, long taken,
		long longestPauseNanos, long divergences) {

	public static final CheckpointReport NONE = new CheckpointReport(0, null, 0, 0, 0, 0);

}
