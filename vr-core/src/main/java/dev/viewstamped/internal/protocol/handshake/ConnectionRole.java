package dev.viewstamped.internal.protocol.handshake;

/**
 * The role that the initiator of a connection declares in the handshake: peer replica,
 * client, identity probe or joining replica.
 */
public enum ConnectionRole {

	/** Another replica, which connects in order to receive the acceptor's messages. */
	PEER,

	/** A client. Messages flow in both directions. */
	CLIENT,

	/** A member that only checks which process is at the address. */
	PROBE,

	/**
	 * A process that wants to join the group, and authenticates with the members' secret.
	 */
	JOINING;

	/**
	 * Return whether the initiator has a member ID and expects a specific member.
	 */
	public boolean isMember() {
		return this == PEER || this == PROBE;
	}

}
