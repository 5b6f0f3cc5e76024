package dev.viewstamped.internal.handler;

import org.jspecify.annotations.Nullable;

/**
 * A command or query that has failed.
 *
 * @param handler its handler
 * @param detailed whether its caller is the application, which rebuilds the exception
 * from the details of a failure
 * @param traceId the ID of its trace, if there is one
 */
public record FailedCall(Handler handler, boolean detailed, @Nullable String traceId) {

	/**
	 * Describe the call for the log, with its trace ID if there is one.
	 */
	String where() {
		return this.handler + ((this.traceId != null) ? ", trace ID " + this.traceId : "");
	}

	@Override
	public String toString() {
		return "%s '%s'".formatted(this.handler.type().kind(), this.handler.name());
	}

}
