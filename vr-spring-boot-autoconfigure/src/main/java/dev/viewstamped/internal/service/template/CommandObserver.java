package dev.viewstamped.internal.service.template;

/**
 * Client-side callback that receives the outcome and latency of each completed command or
 * query, typically for metrics. Called on the thread that learned of the end, so it must
 * be quick; what it throws is logged and does not reach the caller.
 */
@FunctionalInterface
public interface CommandObserver {

	/**
	 * A command or query is over.
	 * @param command name of the command or query on the wire
	 * @param outcome {@code success}, {@code failed} (the handler threw),
	 * {@code rejected}, {@code unavailable} or {@code unknown}
	 * @param nanos nanoseconds since it was submitted
	 */
	void completed(String command, String outcome, long nanos);

}
