package dev.viewstamped.internal.protocol.message;

import java.util.List;
import java.util.UUID;

/**
 * Administrative request to the primary: reconfigure the group, transfer leadership,
 * finalize an upgrade, or report progress. It needs no session, because a reconfiguration
 * is fenced by its expected epoch and is idempotent.
 *
 * @param client the client ID
 * @param number the number that the client assigned to the request
 * @param command the requested operation
 * @param expectedEpoch the epoch that a reconfiguration ends; ignored by other commands
 * @param members the addresses of the members of the new configuration; empty for other
 * commands
 */
public record OperatorRequest(UUID client, long number, OperatorCommand command, long expectedEpoch,
		List<String> members) implements ClientMessage {

	public OperatorRequest {
		members = List.copyOf(members);
	}

}
