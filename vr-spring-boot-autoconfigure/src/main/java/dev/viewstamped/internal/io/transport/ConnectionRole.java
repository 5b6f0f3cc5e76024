package dev.viewstamped.internal.io.transport;

/**
 * The role that the initiator of a connection declares in the handshake: peer replica,
 * client, identity probe or joining replica.
 */
enum ConnectionRole {

	/** A member that will receive what this member sends to it. */
	PEER,

	/** A client: messages go both ways. */
	CLIENT,

	/** A member that only asks which process answers. */
	PROBE,

	/** A process that looks for its place in the group, and has the members' secret. */
	NEWCOMER;

	/**
	 * Whether the process that dials has a member id, and means a certain member.
	 */
	boolean isMember() {
		return this == PEER || this == PROBE;
	}

}
