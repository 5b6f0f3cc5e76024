package dev.viewstamped.internal.handler.context;

import java.util.Map;

import dev.viewstamped.internal.handler.HandlerKind;
import org.jspecify.annotations.Nullable;

/**
 * Records calls in the application's traces. Keeps the rest of the library independent of
 * Micrometer, which is optional.
 */
public interface CallTracer {

	/**
	 * Start to observe a call at its caller.
	 * @param trace receives the fields that propagate the trace
	 * @return the scope, which is not bound to a thread
	 */
	CallScope send(HandlerKind kind, String name, Map<String, String> trace);

	/**
	 * Start to observe a handler, and make its trace current on this thread.
	 * @param trace the fields from {@link #send}
	 * @return the scope, which this thread must close
	 */
	CallScope receive(HandlerKind kind, String name, Map<String, String> trace);

	/**
	 * Start a new trace for work that a command has deferred, such as a timer, and make
	 * it current on this thread.
	 * @param kind the kind of work, such as {@code timer}
	 * @param cause the span to link to, from {@link #currentSpan()}
	 * @return the scope, which this thread must close
	 */
	CallScope follow(String kind, String name, @Nullable String cause);

	/**
	 * Return a reference to this thread's span that can be stored.
	 */
	@Nullable String currentSpan();

	@Nullable String currentTraceId();

}
