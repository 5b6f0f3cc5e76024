package dev.viewstamped.internal.protocol.replica.port;

/**
 * The settings of a group that manages its own members.
 *
 * @param members how many of the instances vote
 * @param replaceAfterNanos how long a member or standby may be silent before it loses its
 * place
 */
public record AutopilotOptions(int members, long replaceAfterNanos) {

}
