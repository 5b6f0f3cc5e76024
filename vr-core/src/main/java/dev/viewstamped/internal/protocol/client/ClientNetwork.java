package dev.viewstamped.internal.protocol.client;

import java.util.List;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.model.Member;

/**
 * Port through which a client sends its messages to replicas. A target is a replica that
 * the client can reach. A client in a replica's own process has only target 0. Any other
 * client has one target for each address that it was given or has discovered. The targets
 * need not cover all members or follow their order, and two targets may lead to the same
 * member.
 */
public interface ClientNetwork {

	int targets();

	/**
	 * Return whether a message can currently be sent to the target.
	 */
	boolean isConnected(int target);

	/**
	 * Return the member at the target, as authenticated by the most recent connection.
	 * @return the member ID, or -1 if it is unknown. Always -1 in a replica's own
	 * process, where the only target serves all requests
	 */
	int memberId(int target);

	/**
	 * Ensure that there are targets for the given members. Targets that an earlier call
	 * added and that lead to none of these members are disconnected, and their slots may
	 * be reused. The initial targets always remain. Has no effect in a replica's own
	 * process.
	 * @param members the members of the group's latest configuration
	 */
	default void updateTargets(List<Member> members) {
	}

	/**
	 * Send a message with at-most-once delivery.
	 * @return {@code false} if the message was definitely not sent
	 */
	boolean send(int target, ClientMessage message);

}
