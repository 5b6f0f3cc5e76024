package dev.viewstamped.internal.protocol.replica.port;

/**
 * Report on the quorum: how many members are in contact, and how many are needed.
 *
 * @param needed how many members make a quorum
 * @param reachable how many members, the replica included, take part in the group and
 * were heard within the view-change timeout
 */
public record QuorumReport(int needed, int reachable) {

}
