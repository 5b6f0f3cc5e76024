package dev.viewstamped.internal.spi;

import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.map.key.Partition;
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
	 * Return whether this command was scheduled.
	 * @return {@code false} if a client sent the command
	 */
	boolean isScheduled();

	/**
	 * Return the trace link to store with work that this command defers, such as a timer,
	 * so that the trace of that work can refer to this command.
	 * @return a reference to the current span, or {@code null} if there is none
	 */
	@Nullable String cause();

	/**
	 * Exempt this command from the state quota. Use this only for commands whose growth
	 * is bounded by entries that the quota has already admitted.
	 */
	void exemptFromQuota();

	/**
	 * Return the size of the share of the state quota to which a map belongs.
	 */
	long shareBytes(String map);

	/**
	 * Allow this command to use the reserve of the state quota.
	 */
	void useQuotaReserve();

	/**
	 * Return how much this command still has to remove for its changes to fit into the
	 * state quota. This encodes all changes made so far.
	 * @return the excess in bytes, or 0 if the changes fit
	 */
	long quotaExcessBytes();

	/**
	 * Reserve a locked partition for a background job. Later calls wait briefly, so that
	 * the job's next command finds the partition free even under constant demand.
	 * @param job identifies the job, whose earlier reservation ends
	 * @param partition the partition, or {@code null} for none
	 */
	void reserve(Object job, @Nullable Partition partition);

	/**
	 * Return the internal view of a handler's context.
	 * @param context the context that was passed to the handler
	 * @return the same object
	 */
	static InternalCommandContext of(CommandContext context) {
		return (InternalCommandContext) context;
	}

}
