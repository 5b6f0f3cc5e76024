package dev.viewstamped.internal.spi;

import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.protocol.state.StateSize;
import org.jspecify.annotations.Nullable;

/**
 * Extension of {@link CommandContext} for the library's own handlers. Not intended for
 * applications.
 */
public interface InternalCommandContext extends CommandContext {

	/** The bytes that the state quota counts for an entry besides its key and value. */
	int ENTRY_OVERHEAD_BYTES = StateSize.ENTRY_OVERHEAD_BYTES;

	/**
	 * Return whether the group scheduled this command, as opposed to a client sending it.
	 */
	boolean isScheduled();

	/**
	 * Return the trace link to store with work that this command defers, such as a timer,
	 * so that the trace of that work can refer to this command.
	 * @return a reference to the current span, or {@code null} if there is none
	 */
	@Nullable String cause();

	/**
	 * Exempt this command from the state quota. Use this only if the command adds a
	 * bounded amount of data for entries that have already passed the quota check.
	 */
	void exemptFromQuota();

	/** Set whether anyone waits for this command. If not, its commit may be delayed. */
	void setAwaited(boolean awaited);

	/**
	 * Return how many bytes of the state quota a map may use, together with the other
	 * maps that count against the same share of the quota.
	 */
	long shareBytes(String map);

	/**
	 * Allow this command to exceed the state quota by the small margin that is otherwise
	 * kept for commands that remove entries.
	 */
	void useQuotaReserve();

	/**
	 * Return how much this command still has to remove for its changes to fit into the
	 * state quota. This encodes all changes made so far.
	 * @return the excess in bytes, or 0 if the changes fit
	 */
	long quotaExcessBytes();

	static InternalCommandContext of(CommandContext context) {
		return (InternalCommandContext) context;
	}

}
