package dev.viewstamped.internal.protocol.replica.port;

/**
 * Report on how many members are in contact and how many are needed for a quorum.
 *
 * @param needed the quorum size
 * @param reachable the number of participating members that sent a message within the
 * view-change timeout, including this replica
 */
public record QuorumReport(int needed, int reachable) {

}
