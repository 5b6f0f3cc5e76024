package dev.viewstamped.internal.io.transport;

/**
 * Snapshot of a transport's counters: messages that it has sent, received or dropped, and
 * frames that it has refused.
 *
 * @param sent messages sent
 * @param received messages received
 * @param dropped messages dropped because a queue was full, a link was down, or the other
 * end is too old to know them
 * @param malformed frames and handshakes refused
 */
public record TransportCounters(long sent, long received, long dropped, long malformed) {

}
