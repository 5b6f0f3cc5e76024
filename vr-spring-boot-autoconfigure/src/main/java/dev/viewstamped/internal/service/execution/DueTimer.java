package dev.viewstamped.internal.service.execution;

import java.util.UUID;

import dev.viewstamped.internal.service.handler.Handler;

/**
 * A scheduled command that is due, with the handler that the primary will run for it.
 *
 * @param id the timer's ID
 * @param command the command, encoded as a client would send it
 * @param handler the handler for the command
 * @param suspicious whether the command may have caused an earlier primary to fail
 * @param stored the timer's encoded value in the state
 */
record DueTimer(UUID id, byte[] command, Handler handler, boolean suspicious, byte[] stored) {

}
