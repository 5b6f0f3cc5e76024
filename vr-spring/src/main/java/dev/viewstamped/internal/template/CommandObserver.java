package dev.viewstamped.internal.template;

/**
 * Client-side callback that receives the outcome and latency of each completed command or
 * query, typically for metrics. It runs on the thread that completes the call, so it must
 * be fast. Any exception that it throws is logged and does not reach the caller.
 */
@FunctionalInterface
public interface CommandObserver {

	/**
	 * Called when a command or query has completed.
	 * @param command the wire name of the command or query
	 * @param outcome {@code success}, {@code declined} (the call was invalid, or the
	 * application refused it on purpose), {@code failed} (a bug or the handler's time
	 * limit), {@code rejected}, {@code unavailable} or {@code unknown}
	 * @param nanos the time since submission, in nanoseconds
	 */
	void completed(String command, String outcome, long nanos);

}
