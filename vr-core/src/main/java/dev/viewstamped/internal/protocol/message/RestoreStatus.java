package dev.viewstamped.internal.protocol.message;

import dev.viewstamped.internal.protocol.model.CheckpointId;
import org.jspecify.annotations.Nullable;

/**
 * How far a member that is configured to restore a backup has got with its file. Part of
 * a {@link HelloResponse}.
 *
 * @param verified the checkpoint in the file, once the member has read and verified it
 * @param problem why the member cannot use its file, and the remedy
 * @param wallClockNanos the member's wall clock, in nanoseconds since the Unix epoch
 * @param resetsTime whether the member is configured to set the time back to the clocks
 */
public record RestoreStatus(@Nullable CheckpointId verified, @Nullable String problem, long wallClockNanos,
		boolean resetsTime) {

	/** The maximum length of the problem, in characters. */
	public static final int MAX_PROBLEM_LENGTH = 2000;

}
