package dev.viewstamped.simulator.history;

import java.util.List;

/**
 * A call in a history for the {@link SerializabilityChecker}. It appends tokens to lists
 * and reads whole lists, and claims to do so atomically.
 *
 * @param name identifies the call in failure messages
 * @param beginNanos a time before the call was made, on a clock that all callers share
 * @param endNanos a time after it returned, which counts only if it succeeded
 * @param outcome what the caller learned
 * @param steps the appends and reads in the order in which the call made them. Of a call
 * that did not succeed, only the appends that it was meant to make count.
 */
public record ListCall(String name, long beginNanos, long endNanos, Outcome outcome, List<Step> steps) {

	public ListCall {
		steps = List.copyOf(steps);
	}

	/**
	 * What a caller learned about its call.
	 */
	public enum Outcome {

		/** It took effect between its begin and its end. */
		SUCCEEDED,

		/** It never takes effect. */
		FAILED,

		/** It takes effect at any time after its begin, or never. */
		UNKNOWN

	}

	/**
	 * An access to a list.
	 */
	public sealed interface Step {

		String list();

	}

	/**
	 * Appends a token, which no other step of the history appends to that list.
	 */
	public record Append(String list, String token) implements Step {
	}

	/**
	 * Reads a whole list, including what earlier steps of the same call have appended.
	 */
	public record Read(String list, List<String> tokens) implements Step {
	}

}
