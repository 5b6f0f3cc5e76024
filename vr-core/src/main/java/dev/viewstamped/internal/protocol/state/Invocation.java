package dev.viewstamped.internal.protocol.state;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Metadata of a command that the primary executes: the position and timestamp of its
 * future log entry, and the request that it came from.
 *
 * @param opNumber the op-number of the entry
 * @param timestampNanos the time that the primary chose for the command (VR Revisited
 * §4.4), in nanoseconds since the Unix epoch
 * @param request the client's request
 * @param versions the protocol version and application feature level that the group has
 * agreed on. They never decrease, even across view changes
 * @param stateQuotaBytes the smallest state quota among the members
 * @param quotaSource the member that has this quota
 * @param newerElsewhere whether another member runs a newer release of the service and is
 * about to become the primary
 * @param mayBlockLoop whether the handler may run on the event loop, which it could block
 */
public record Invocation(long opNumber, long timestampNanos, Request request, Versions versions, long stateQuotaBytes,
		QuotaSource quotaSource, boolean newerElsewhere, boolean mayBlockLoop) {

	/**
	 * The request that carried a command.
	 *
	 * @param client the client ID
	 * @param session the op-number that opened the client's session
	 * @param number the client's request number, which is the same for every retry
	 * @param repeated whether the client sent the request before, so that an earlier
	 * execution may have crashed the process that ran it
	 * @param late whether the command has been waiting for so long that its caller is
	 * about to time out. The command should then end without an effect
	 */
	public record Request(UUID client, long session, long number, boolean repeated, boolean late) {
	}

}
