package dev.viewstamped.internal.spi;

import java.util.function.Supplier;

import dev.viewstamped.VrException;
import org.jspecify.annotations.Nullable;

/**
 * Retries the application's blocking calls on one thread. Without one, a call fails fast,
 * which suits a thread that has a client waiting for it.
 */
public abstract class CallRetry {

	private static final ThreadLocal<@Nullable CallRetry> BOUND = new ThreadLocal<>();

	/**
	 * Repeat a call that has failed, for as long as is appropriate.
	 * @return the result of the attempt that succeeded
	 * @throws VrException the failure of the last attempt
	 */
	protected abstract <T extends @Nullable Object> T retry(VrException failure, Supplier<T> call);

	/**
	 * Set the retry of the calling thread.
	 * @return the previous one, which the caller must restore
	 */
	public static @Nullable CallRetry bind(@Nullable CallRetry retry) {
		CallRetry previous = BOUND.get();
		BOUND.set(retry);
		return previous;
	}

	/**
	 * Make a blocking call, and pass its failure to the thread's retry, if there is one.
	 */
	public static <T extends @Nullable Object> T call(Supplier<T> call) {
		try {
			return call.get();
		}
		catch (VrException ex) {
			CallRetry retry = BOUND.get();
			if (retry == null) {
				throw ex;
			}
			return retry.retry(ex, call);
		}
	}

}
