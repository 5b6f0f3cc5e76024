package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.VrException;

/**
 * Callback for the outcome of a command or a query. It is called on the loop that drives
 * the {@link ClientSession}: it must not block or throw, and moves what is slow to
 * another thread.
 *
 * @param <T> the type of the reply
 */
public interface Completion<T> {

	/**
	 * The reply came.
	 * @param reply the reply
	 */
	void succeeded(T reply);

	/**
	 * There is no reply; the exception says whether the command may have happened.
	 * @param ex the reason
	 */
	void failed(VrException ex);

}
