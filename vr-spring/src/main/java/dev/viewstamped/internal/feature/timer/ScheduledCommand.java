package dev.viewstamped.internal.feature.timer;

import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled command, as stored in the replicated state.
 *
 * @param command the command, encoded as a client would send it
 * @param ownerPrefix the key prefix of the partition that the timer belongs to, or
 * {@code null} for the global state
 * @param cause the span that scheduled the timer, if any
 */
record ScheduledCommand(byte[] command, byte @Nullable [] ownerPrefix, @Nullable String cause) {

	/**
	 * Return the partition that the timer belongs to, or {@code null} for the global
	 * state.
	 */
	@Nullable Partition owner() {
		return (this.ownerPrefix != null) ? Partition.at(this.ownerPrefix, 0) : null;
	}

}
