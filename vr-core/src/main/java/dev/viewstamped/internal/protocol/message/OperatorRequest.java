package dev.viewstamped.internal.protocol.message;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;

/**
 * Administrative request to the primary: reconfigure the group, transfer leadership,
 * finalize an upgrade, or report progress. It needs no session, because a reconfiguration
 * is fenced by its expected epoch and is idempotent.
 *
 * @param client the client ID
 * @param number the number that the client assigned to the request
 * @param command the requested operation
 * @param expectedEpoch the epoch that a reconfiguration ends; ignored by other commands
 * @param members the addresses of the members of the new configuration; empty for a
 * reconfiguration that changes only the replication quorum. For a leadership transfer,
 * the ID of the chosen member, if any. Empty for other commands
 * @param replicationQuorumMax the new limit of the replication quorum,
 * {@link Configuration#MAJORITIES} to remove the limit, or {@link #INHERIT}
 */
public record OperatorRequest(UUID client, long number, OperatorCommand command, long expectedEpoch,
		List<String> members, int replicationQuorumMax) implements ClientMessage {

	/**
	 * The value of {@link #replicationQuorumMax()} that keeps the current maximum size of
	 * the replication quorum.
	 */
	public static final int INHERIT = -1;

	public OperatorRequest {
		members = List.copyOf(members);
	}

	/**
	 * Create a request that keeps the maximum size of the replication quorum.
	 */
	public OperatorRequest(UUID client, long number, OperatorCommand command, long expectedEpoch,
			List<String> members) {
		this(client, number, command, expectedEpoch, members, INHERIT);
	}

	/**
	 * Return whether this request sets or removes the limit of the replication quorum.
	 */
	public boolean changesQuorums() {
		return this.replicationQuorumMax != INHERIT;
	}

}
