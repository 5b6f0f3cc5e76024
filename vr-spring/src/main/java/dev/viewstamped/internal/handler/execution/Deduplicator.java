package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.handler.Handler;

/**
 * Runs commands that have an idempotency key at most once for each key.
 */
@FunctionalInterface
public interface Deduplicator {

	/**
	 * Invoke a command's handler in the current unit of work, unless a call with the same
	 * idempotency key has already succeeded.
	 * @return the reply for the caller
	 */
	byte[] execute(Handler handler, Object message, CallContext context) throws Throwable;

}
