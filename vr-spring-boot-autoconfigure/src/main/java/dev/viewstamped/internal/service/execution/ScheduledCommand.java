package dev.viewstamped.internal.service.execution;

/**
 * A command that is to be executed later, as the replicated state keeps it.
 *
 * @param command the command, as clients send it
 */
record ScheduledCommand(byte[] command) {

}
