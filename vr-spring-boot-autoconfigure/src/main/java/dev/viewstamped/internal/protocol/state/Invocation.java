package dev.viewstamped.internal.protocol.state;

import java.util.UUID;

/**
 * Metadata of a command that the primary executes: the place and the time that its log
 * entry will have, and whose request it is.
 *
 * @param opNumber op-number of the entry
 * @param timestampNanos the primary's predicted time (VR Revisited §4.4), nanoseconds of
 * the Unix epoch
 * @param client identity of the client
 * @param session op-number that opened the client's session
 * @param requestNumber the client's number of the request, the same whenever it is sent
 * again
 * @param repeated whether the client has sent the request before: an earlier execution
 * may have ended the process that ran it
 * @param level the level of the application that the group has agreed on: never lower
 * than any earlier command has seen, at whatever primary
 * @param protocol the protocol version that the group has agreed on; no release that
 * lacks it can become the primary again
 * @param stateQuotaBytes the smallest state quota among the members
 * @param newerElsewhere whether another member runs a newer release of the service, and
 * is about to become the primary
 */
public record Invocation(long opNumber, long timestampNanos, UUID client, long session, long requestNumber,
		boolean repeated, int level, int protocol, long stateQuotaBytes, boolean newerElsewhere) {

}
