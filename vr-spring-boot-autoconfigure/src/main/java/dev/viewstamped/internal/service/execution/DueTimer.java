package dev.viewstamped.internal.service.execution;

import java.util.UUID;

import dev.viewstamped.internal.service.handler.Handler;

/**
 * A scheduled command that is due, with the handler that the primary will run for it.
 *
 * @param id identifies it
 * @param command the command, as clients send it
 * @param handler executes the command
 * @param suspicious whether an earlier primary may have failed because of it
 * @param stored the value of the timer in the state
 */
record DueTimer(UUID id, byte[] command, Handler handler, boolean suspicious, byte[] stored) {

}
