package dev.viewstamped.internal.service.execution;

import dev.viewstamped.CommandContext;

/**
 * The {@link CommandContext} as the library's own handlers see it. Not for applications.
 */
public interface InternalCommandContext extends CommandContext {

	/**
	 * Return the protocol version that the group has agreed on.
	 * @return the version; no release that lacks it can become the primary again
	 */
	int protocol();

	/**
	 * Commit this command whatever the state quota says. Only for commands whose growth
	 * is bounded by entries that the quota has already admitted.
	 */
	void exemptFromQuota();

	/**
	 * Let this command use the reserve of the state quota.
	 */
	void useQuotaReserve();

	/**
	 * Return how much this command still has to remove so that its changes fit into the
	 * state quota. Encodes all changes made so far.
	 * @return bytes; 0 if the changes fit
	 */
	long quotaExcessBytes();

	/**
	 * Return the internal view of a handler's context.
	 * @param context the context that the handler was called with
	 * @return the same object
	 */
	static InternalCommandContext of(CommandContext context) {
		return (InternalCommandContext) context;
	}

}
