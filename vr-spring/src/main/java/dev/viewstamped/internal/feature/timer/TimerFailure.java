package dev.viewstamped.internal.feature.timer;

import java.util.UUID;

import dev.viewstamped.internal.support.FailedAttempt;
import org.jspecify.annotations.Nullable;

/**
 * The record of a timer that has failed, as stored in the replicated state.
 *
 * @param id the timer's ID
 * @param position the key under which the timer waits in the queue for its retry, or
 * {@code null} if it is parked
 * @param attempts the number of failed attempts since the timer was scheduled, or since
 * an operator retried it
 * @param last the latest failure
 * @param timeouts how many of these attempts timed out
 */
record TimerFailure(UUID id, @Nullable UUID position, int attempts, FailedAttempt last, int timeouts) {

}
