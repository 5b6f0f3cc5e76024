package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CheckpointId;
import org.jspecify.annotations.Nullable;

/**
 * A member's progress in verifying the backup file that it is configured to restore. Part
 * of a {@link HelloResponse}.
 *
 * @param verified the checkpoint in the file, once the member has read and verified it
 * @param problem why the member cannot use its file, and the remedy
 * @param wallClockNanos the member's wall clock, in nanoseconds since the Unix epoch
 * @param resetsTime whether {@code vr.restore.reset-time} is set on the member
 */
public record RestoreStatus(@Nullable CheckpointId verified, @Nullable String problem, long wallClockNanos,
		boolean resetsTime) {

	/** The maximum length of the problem, in characters. */
	public static final int MAX_PROBLEM_LENGTH = 2000;

}
