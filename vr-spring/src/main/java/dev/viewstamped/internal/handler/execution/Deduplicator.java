package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.handler.Handler;

/**
 * Runs the commands that are declared or sent with a key, at most once for each key.
 */
@FunctionalInterface
public interface Deduplicator {

	/**
	 * Invoke a command's handler in the current unit of work, unless its key has already
	 * succeeded.
	 * @return the reply for the caller
	 */
	byte[] execute(Handler handler, Object message, CallContext context) throws Throwable;

}
