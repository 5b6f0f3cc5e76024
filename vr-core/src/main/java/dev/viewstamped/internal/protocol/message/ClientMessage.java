package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * A message between a client and a replica.
 */
public sealed interface ClientMessage extends Message
		permits Request, Reply, Refused, Evicted, QueryRequest, QueryReply, QueryRefused, QueryInProgress,
		LocatePrimary, PrimaryLocation, LocateGroup, GroupFound, Join, OperatorRequest, OperatorReply {

	/**
	 * Return the ID of the client, which is a random, unique 128-bit value.
	 */
	UUID client();

}
