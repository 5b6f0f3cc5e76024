package dev.viewstamped.sample.config.store;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.CallerContext;
import dev.viewstamped.CommandRejectedException;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Lets a write make room for itself when the state has reached its quota. Deleted entries
 * normally stay in the history, and every write adds to the audit log, so deleting alone
 * would never free space.
 * <p>
 * A command that the quota refuses is therefore sent once more, with a header. Its
 * handler then discards the history of its application's deleted entries, and the audit
 * log replaces old records instead of growing. If the command still does not fit, nothing
 * is discarded. A header is used instead of an argument so that both attempts are the
 * same request for an idempotency key.
 */
@Component
public class FullState implements CallInterceptor {

	private static final String HEADER = "state-full";

	private final ThreadLocal<Boolean> retrying = ThreadLocal.withInitial(() -> false);

	/**
	 * Send a command, and send it again if the quota refuses it.
	 * @param send sends the command on the calling thread
	 */
	public <R extends @Nullable Object> R makeRoomFor(Supplier<R> send) {
		try {
			return send.get();
		}
		catch (CommandRejectedException ex) {
			if (!isRefusalByQuota(ex)) {
				throw ex;
			}
			return sendAgain(send);
		}
	}

	/**
	 * Call a command that has no result, and call it again if the quota refuses it.
	 */
	public void makeRoomFor(Runnable call) {
		makeRoomFor(() -> {
			call.run();
			return null;
		});
	}

	/**
	 * Submit a command, and submit it again if the quota refuses it.
	 * @param submit submits the command, possibly on another thread the second time
	 */
	public <R> CompletableFuture<R> makeRoomForAsync(Supplier<CompletableFuture<R>> submit) {
		return submit.get()
			.exceptionallyCompose((failure) -> isRefusalByQuota(
					(failure instanceof CompletionException) ? failure.getCause() : failure) ? sendAgain(submit)
							: CompletableFuture.failedFuture(failure));
	}

	private static boolean isRefusalByQuota(@Nullable Throwable failure) {
		return failure instanceof CommandRejectedException rejected
				&& rejected.getReason() == CommandRejectedException.Reason.STATE_FULL;
	}

	private <R extends @Nullable Object> R sendAgain(Supplier<R> send) {
		this.retrying.set(true);
		try {
			return send.get();
		}
		finally {
			this.retrying.remove();
		}
	}

	@Override
	public void addHeaders(Map<String, String> headers) {
		if (this.retrying.get()) {
			headers.put(HEADER, "true");
		}
	}

	static boolean isReported(CallerContext caller) {
		return caller.headers().containsKey(HEADER);
	}

}
