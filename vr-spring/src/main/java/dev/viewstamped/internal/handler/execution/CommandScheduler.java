package dev.viewstamped.internal.handler.execution;

import java.time.Instant;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;

/**
 * Stores the commands that handlers schedule, and supplies them when they are due. To
 * fire one, the primary is sent an empty trigger command, and executes the next due
 * command in its place.
 */
public interface CommandScheduler {

	/**
	 * Schedule a command, within the unit of work of the currently running command.
	 * @param number how many commands the running one has already scheduled
	 * @see CommandContext#schedule
	 */
	UUID schedule(CallContext context, int number, Instant when, Command<?> command);

	/**
	 * Cancel a scheduled command, within the unit of work of the running command.
	 * @see CommandContext#cancel
	 */
	boolean cancel(UUID id);

	/**
	 * Return the name of the empty command that asks the primary to execute the next
	 * scheduled command that is due.
	 */
	String triggerName();

	/**
	 * Select the next scheduled command that is due, which the primary executes in place
	 * of the empty trigger command that it has received. Called on the loop.
	 * @param quota the quota, with the size of the state that the command will see
	 * @return the command, or {@code null} if none is due
	 */
	@Nullable CommandOrigin next(Invocation invocation, StateQuota quota);

	/**
	 * Discard in-memory state that the log does not back, because a new view starts.
	 */
	void reset();

}
