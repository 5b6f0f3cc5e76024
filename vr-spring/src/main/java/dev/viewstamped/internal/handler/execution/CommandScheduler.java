package dev.viewstamped.internal.handler.execution;

import java.time.Instant;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;

/**
 * Stores the commands that handlers schedule, and supplies them when they are due. A
 * scheduled command runs in place of a trigger command, which has no handler.
 */
public interface CommandScheduler {

	/**
	 * Store a command, as part of the one that is running on this thread.
	 * @param number how many commands the running one has already scheduled
	 * @see CommandContext#schedule
	 */
	UUID schedule(CallContext context, int number, Instant when, Command<?> command);

	/**
	 * Remove a command, as part of the one that is running on this thread.
	 * @see CommandContext#cancel
	 */
	boolean cancel(UUID id);

	/**
	 * Return the name of the trigger command.
	 */
	String triggerName();

	/**
	 * Select the command to run in place of a trigger. Called on the loop.
	 * @param quota the quota, with the size of the state that the command will see
	 * @return the command, or {@code null} if none is due
	 */
	@Nullable CommandOrigin next(Invocation invocation, StateQuota quota);

	/**
	 * Forget everything that is not in the log, because a view starts.
	 */
	void reset();

}
