package dev.viewstamped.internal.protocol.state;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The state machine's result for a command or query. It is immediate, deferred to another
 * thread, or provisional while a long-polling query waits for a change.
 */
public final class HandlerResult {

	private final byte @Nullable [] result;

	private final @Nullable Supplier<byte[]> work;

	private final @Nullable ChangeSignal signal;

	private final long waitMillis;

	private HandlerResult(byte @Nullable [] result, @Nullable Supplier<byte[]> work, @Nullable ChangeSignal signal,
			long waitMillis) {
		this.result = result;
		this.work = work;
		this.signal = signal;
		this.waitMillis = waitMillis;
	}

	/**
	 * Create an immediate result.
	 */
	public static HandlerResult of(byte[] result) {
		return new HandlerResult(result, null, null, 0);
	}

	/**
	 * Create a deferred result.
	 * @param work computes the service's return value; called once, on any thread
	 */
	public static HandlerResult deferred(Supplier<byte[]> work) {
		return new HandlerResult(null, work, null, 0);
	}

	/**
	 * Create a provisional result for a long-polling query that has no change to report
	 * yet.
	 * @param result the value that the service returned
	 * @param signal signals when to run the query again
	 * @param waitMillis the maximum time to wait
	 */
	public static HandlerResult provisional(byte[] result, ChangeSignal signal, long waitMillis) {
		return new HandlerResult(result, null, signal, waitMillis);
	}

	/**
	 * Create the result for a command that cannot be executed yet. Nothing is appended to
	 * the log, and the command is passed to the service again after the signal.
	 * @param signal fires, within a bounded time, when the command should be tried again
	 */
	public static HandlerResult parked(ChangeSignal signal) {
		return new HandlerResult(null, null, signal, 0);
	}

	/**
	 * Return the value that the service returned.
	 * @return the value, or {@code null} if the result is deferred
	 */
	public byte @Nullable [] result() {
		return this.result;
	}

	/**
	 * Return the work that computes a deferred result.
	 * @return the work, or {@code null} if the result is already available
	 */
	public @Nullable Supplier<byte[]> work() {
		return this.work;
	}

	/**
	 * Return the signal to wait for before the result is used.
	 * @return the signal, or {@code null} if there is nothing to wait for
	 */
	public @Nullable ChangeSignal signal() {
		return this.signal;
	}

	/**
	 * Return how long a long-polling query waits at most for a change.
	 */
	public long waitMillis() {
		return this.waitMillis;
	}

}
