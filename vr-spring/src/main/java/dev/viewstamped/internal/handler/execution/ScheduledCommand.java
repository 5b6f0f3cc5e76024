package dev.viewstamped.internal.handler.execution;

/**
 * A scheduled command, as stored in the replicated state.
 *
 * @param command the command, encoded as a client would send it
 */
record ScheduledCommand(byte[] command) {

}
