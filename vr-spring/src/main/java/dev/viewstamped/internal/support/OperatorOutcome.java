package dev.viewstamped.internal.support;

/**
 * The outcome of an operator's request to retry or discard a timer or an event.
 */
public enum OperatorOutcome {

	/** The request was carried out. */
	DONE,

	/** There is no such timer or event. */
	NOT_FOUND,

	/** The request is not allowed in the current state of the timer or event. */
	NOT_ALLOWED

}
