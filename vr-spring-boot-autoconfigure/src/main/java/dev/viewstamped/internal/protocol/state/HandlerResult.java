package dev.viewstamped.internal.protocol.state;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The state machine's result for a command or query: immediate, deferred to another
 * thread, or provisional while a long-polling query waits for a change.
 */
public final class HandlerResult {

	private final byte @Nullable [] result;

	private final @Nullable Supplier<byte[]> work;

	private final @Nullable ChangeSignal news;

	private final long waitMillis;

	private HandlerResult(byte @Nullable [] result, @Nullable Supplier<byte[]> work, @Nullable ChangeSignal news,
			long waitMillis) {
		this.result = result;
		this.work = work;
		this.news = news;
		this.waitMillis = waitMillis;
	}

	/**
	 * An answer that is at hand.
	 * @param result what the service returned
	 * @return the answer
	 */
	public static HandlerResult of(byte[] result) {
		return new HandlerResult(result, null, null, 0);
	}

	/**
	 * An answer that is still to be worked out.
	 * @param work gives what the service returns; called once, on any thread
	 * @return the answer
	 */
	public static HandlerResult by(Supplier<byte[]> work) {
		return new HandlerResult(null, work, null, 0);
	}

	/**
	 * An answer that tells nothing new.
	 * @param result what the service returned
	 * @param news what to wait for before it is asked again
	 * @param waitMillis how long to wait at most
	 * @return the answer
	 */
	public static HandlerResult unless(byte[] result, ChangeSignal news, long waitMillis) {
		return new HandlerResult(result, null, news, waitMillis);
	}

	/**
	 * What the service returned.
	 * @return the result; {@code null} if it is still to be worked out
	 */
	public byte @Nullable [] result() {
		return this.result;
	}

	/**
	 * What works the answer out.
	 * @return the work; {@code null} if the result is at hand
	 */
	public @Nullable Supplier<byte[]> work() {
		return this.work;
	}

	/**
	 * What to wait for before the result is used.
	 * @return the news; {@code null} if there is nothing to wait for
	 */
	public @Nullable ChangeSignal news() {
		return this.news;
	}

	/**
	 * How long to wait for news.
	 * @return milliseconds
	 */
	public long waitMillis() {
		return this.waitMillis;
	}

}
