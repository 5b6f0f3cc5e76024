package dev.viewstamped.internal.transport;

/**
 * Snapshot of a transport's counters.
 *
 * @param sent the number of messages sent
 * @param received the number of messages received
 * @param dropped the number of messages dropped because a queue was full, a connection
 * was down, or the remote end was too old to support them
 * @param malformed the number of frames and handshakes rejected
 */
public record TransportCounters(long sent, long received, long dropped, long malformed) {

}
