package dev.viewstamped.internal.feature.timer;

import java.util.UUID;

import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * A timer that is due, with the handler that the primary will run for it.
 *
 * @param position the timer's key in the queue
 * @param scheduled the timer's value in the queue
 * @param stored the encoded form of that value
 * @param handler the handler for the command
 * @param loss describes the command's JSON properties that this release does not know, or
 * {@code null} if there are none, or if the event loop has not decoded the command
 * @param sinceNanos the timer's priority for partition locks; the oldest time wins
 * @param suspicious whether the command may have caused an earlier primary to fail
 * @param history what the state says about earlier failures
 */
record DueTimer(UUID position, ScheduledCommand scheduled, byte[] stored, Handler handler, @Nullable String loss,
		long sinceNanos, boolean suspicious, FailedTimers.History history) {

	@Nullable Partition owner() {
		return this.scheduled.owner();
	}

	/**
	 * Return the timer's ID, which is the position that it had before any retry.
	 */
	UUID id() {
		TimerFailure earlier = this.history.failure();
		return (earlier != null) ? earlier.id() : this.position;
	}

}
