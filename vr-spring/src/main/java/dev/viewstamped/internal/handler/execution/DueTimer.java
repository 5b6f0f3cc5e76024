package dev.viewstamped.internal.handler.execution;

import java.util.UUID;

import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled command that is due, with the handler that the primary will run for it.
 *
 * @param position the timer's key in the queue
 * @param command the command, encoded as a client would send it
 * @param handler the handler for the command
 * @param suspicious whether the command may have caused an earlier primary to fail
 * @param stored the timer's encoded value in the state
 * @param history what the state says about earlier failures
 */
record DueTimer(UUID position, byte[] command, Handler handler, boolean suspicious, byte[] stored,
		FailedTimers.History history) {

	/**
	 * Return the partition that the timer belongs to, or {@code null} for the global
	 * state.
	 */
	@Nullable Partition owner() {
		return CallEnvelope.ownerIn(this.command);
	}

	/**
	 * Return the timer's ID, which is the position that it had before any retry.
	 */
	UUID id() {
		TimerFailure earlier = this.history.failure();
		return (earlier != null) ? earlier.id() : this.position;
	}

}
