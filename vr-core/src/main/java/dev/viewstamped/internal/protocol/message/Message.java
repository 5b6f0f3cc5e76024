package dev.viewstamped.internal.protocol.message;

/**
 * A message between replicas, or between a client and a replica.
 */
public sealed interface Message permits PeerMessage, ClientMessage {

}
