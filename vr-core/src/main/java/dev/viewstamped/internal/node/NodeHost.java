package dev.viewstamped.internal.node;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Storage;

/**
 * Port to the process that runs a {@link Node}: its connections, and the threads and the
 * service of each incarnation. The host decides nothing. No method may call back into the
 * node, except to read from it.
 */
public interface NodeHost {

	/**
	 * Return the address at which peers reach this process. With discovery, it is empty
	 * until it is known.
	 */
	String address();

	/**
	 * Use the given member ID on all connections to peers from now on. With
	 * {@link Node#NO_MEMBER}, connect to no peers.
	 */
	void assumeIdentity(int memberId, UUID processId);

	/**
	 * Name the replica's group in later handshakes.
	 */
	void setGroup(Identity.Group group);

	/**
	 * Set the replicas to exchange messages with, until the replica sets others.
	 */
	void setPeers(List<Member> peers);

	/**
	 * Reopen all connections, and drop the messages that have arrived on them.
	 */
	void resetConnections();

	/**
	 * Connect as a client in order to join the group. The replies go to
	 * {@link Node#onReply}.
	 * @param discovered addresses to use besides the configured ones
	 */
	ClientNetwork connect(List<String> discovered);

	void disconnect();

	/**
	 * Create a replica with an empty state machine, without starting it.
	 */
	Replica openReplica(ReplicaOptions options, Storage storage);

	/**
	 * Fail the calls of the stopped incarnation, and ignore the results of its background
	 * work.
	 */
	void closeReplica();

	/**
	 * Called before the node ends an incarnation, which is still intact.
	 */
	void onLeaving(IncarnationEnd transition);

	/**
	 * Called when the node has entered a state, or has started another incarnation.
	 */
	void onEntered(NodeState.Edge edge);

}
