package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.VrException;

/**
 * Base class for a client's outstanding command, query or administrative request, which
 * is retried until it is answered or times out.
 *
 * @param <R> the type of the reply
 */
abstract class PendingOperation<R> extends RetransmittedMessage {

	/**
	 * The maximum timeout, which ensures that the difference between two times fits into
	 * a {@code long}.
	 */
	static final long MAX_TIMEOUT_NANOS = Long.MAX_VALUE / 4;

	private static final long NANOS_PER_MILLI = 1_000_000;

	private final long submittedNanos;

	private final long deadlineNanos;

	private final Completion<R> completion;

	private long number;

	PendingOperation(long timeoutNanos, long now, Completion<R> completion) {
		super(now);
		this.submittedNanos = now;
		this.deadlineNanos = now + Math.clamp(timeoutNanos, 0, MAX_TIMEOUT_NANOS);
		this.completion = completion;
	}

	/**
	 * Create the exception for an operation that ends without a reply.
	 * @param reason the reason why the operation ended
	 * @return the exception, whose type indicates whether the operation may have taken
	 * effect
	 */
	abstract VrException toException(String reason, long now);

	Completion<R> completion() {
		return this.completion;
	}

	long number() {
		return this.number;
	}

	void number(long number) {
		this.number = number;
	}

	long submittedNanos() {
		return this.submittedNanos;
	}

	boolean isExpired(long now) {
		return now - this.deadlineNanos >= 0;
	}

	long nanosUntilDue(long now) {
		return Math.min(nanosUntilRetry(now), this.deadlineNanos - now);
	}

	long remainingMillis(long now) {
		return Math.max(1, (this.deadlineNanos - now) / NANOS_PER_MILLI);
	}

	long waitedMillis(long now) {
		return (now - this.submittedNanos) / NANOS_PER_MILLI;
	}

}
