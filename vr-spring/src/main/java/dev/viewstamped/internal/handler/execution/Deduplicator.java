package dev.viewstamped.internal.handler.execution;

import java.lang.ScopedValue.CallableOp;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerSignature;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands that have an idempotency key at most once for each key.
 */
public interface Deduplicator {

	/**
	 * Invoke a command's handler in the current unit of work, unless a call with the same
	 * idempotency key has already succeeded.
	 * @return the reply for the caller
	 */
	byte[] execute(Handler handler, Object message, CallContext context) throws Throwable;

	/**
	 * Make a handler's call of another one that declares a key, unless a call with that
	 * key has already succeeded. A running call may pass its own key to the same handler
	 * several times, of which the first is remembered.
	 * @return what the inner handler returns, or has returned
	 */
	@Nullable Object join(HandlerSignature inner, Object message, CallContext context,
			CallableOp<@Nullable Object, Throwable> call) throws Throwable;

	/**
	 * A running call that has an idempotency key.
	 *
	 * @param command the name of its command
	 * @param key its key
	 * @param remembered the IDs of the calls that have been remembered under this key
	 * since the outermost running call with the key began
	 */
	record KeyedCall(String command, String key, Set<UUID> remembered) {
	}

}
