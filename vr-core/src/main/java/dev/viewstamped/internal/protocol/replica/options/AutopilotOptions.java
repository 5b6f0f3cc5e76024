package dev.viewstamped.internal.protocol.replica.options;

import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a group that manages its own members.
 *
 * @param voters how many of the instances vote
 * @param replaceAfterNanos how long a member or standby may be silent before it loses its
 * place
 * @param drainTimeoutNanos how long a stopping member waits to be relieved of its vote
 * @param location the {@linkplain Placement failure domains} of this instance, or an
 * empty string
 * @param missingVolume why the empty storage directory would not last, or {@code null} if
 * this instance may store a group in it
 * @param inventory proves which instances are gone, or {@code null} if the platform
 * cannot
 */
public record AutopilotOptions(int voters, long replaceAfterNanos, long drainTimeoutNanos, String location,
		@Nullable String missingVolume, @Nullable InstanceInventory inventory) {

	public AutopilotOptions withInventory(InstanceInventory newInventory) {
		return new AutopilotOptions(this.voters, this.replaceAfterNanos, this.drainTimeoutNanos, this.location,
				this.missingVolume, newInventory);
	}

}
