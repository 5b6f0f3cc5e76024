package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.VrException;

/**
 * Callback for the outcome of a command or a query. It runs on the event loop that drives
 * the {@link ClientSession}, so it must not block or throw, and must move slow work to
 * another thread.
 *
 * @param <T> the type of the reply
 */
public interface Completion<T> {

	void succeeded(T reply);

	/**
	 * Called when the operation fails without a reply. The exception indicates whether a
	 * command may have been executed.
	 * @param ex the cause of the failure
	 */
	void failed(VrException ex);

	/**
	 * Return whether the caller of a command still waits, although its timeout has
	 * passed. A command that may have been executed is then retransmitted instead of
	 * failed.
	 */
	default boolean isAwaited() {
		return false;
	}

}
