package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.failure.Violations;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.support.LibraryNames;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Client-side handle for an in-flight command or query. Delivers the result, either by
 * blocking or as a future, and reports the outcome and latency to an observer.
 */
final class PendingCall<A, T> {

	private static final Log logger = NonBlockingLog.of(PendingCall.class);

	private static final String SUCCESS = "success";

	private static final String DECLINED = "declined";

	private final HandlerKind kind;

	private final String name;

	private final CommandObserver observer;

	private final CallScope scope;

	private final long startedNanos = System.nanoTime();

	private RequestThreads.Wait wait = RequestThreads.Wait.UNCOUNTED;

	private final CompletableFuture<A> reply;

	private final Function<A, T> result;

	/**
	 * Start a call. The caller must then invoke either {@link #future} or {@link #await}.
	 * @param scope is closed when the call has an outcome
	 * @param requests counts the call and may refuse it, unless it is exempt
	 * @param start submits the call to the client; an exception from it fails the call
	 */
	PendingCall(HandlerKind kind, String name, CommandObserver observer, CallScope scope,
			@Nullable WaitingRequests requests, Supplier<CompletableFuture<A>> start, Function<A, T> result) {
		this.kind = kind;
		this.name = name;
		this.observer = observer;
		this.scope = scope;
		this.reply = replyOf(requests, start);
		this.result = result;
	}

	private CompletableFuture<A> replyOf(@Nullable WaitingRequests requests, Supplier<CompletableFuture<A>> start) {
		try {
			if (requests != null) {
				this.wait = requests.enter(this.name);
			}
			return start.get();
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * Complete the call asynchronously when the reply arrives.
	 * @return a future for the result; cancelling it does not cancel the call
	 */
	CompletableFuture<T> future() {
		CompletableFuture<T> future = new CompletableFuture<>();
		this.reply.whenComplete((value, failure) -> {
			if (failure != null) {
				fail(future, withName(unwrap(failure)));
				return;
			}
			T decoded;
			try {
				decoded = this.result.apply(value);
			}
			catch (RuntimeException | Error ex) {
				fail(future, ex);
				return;
			}
			observe(SUCCESS);
			future.complete(decoded);
		});
		return future;
	}

	private void fail(CompletableFuture<T> future, Throwable failure) {
		observe(failure);
		future.completeExceptionally(failure);
	}

	/**
	 * Block until the call completes.
	 * @param timeout how long to wait, which may be exceeded slightly
	 */
	T await(WaitingThreads threads, Duration timeout) {
		try {
			T decoded = this.result.apply(threads.await(this.reply, timeout));
			observe(SUCCESS);
			return decoded;
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw abandon("The thread was interrupted while waiting for the %s '%s'".formatted(this.kind, this.name));
		}
		catch (TimeoutException _) {
			throw abandon(
					"No response to the %s '%s' within %s ms".formatted(this.kind, this.name, timeout.toMillis()));
		}
		catch (ExecutionException ex) {
			throw failed(withName(unwrap(ex)));
		}
		catch (RuntimeException | Error ex) {
			throw failed(ex);
		}
	}

	private VrException abandon(String reason) {
		VrException failure = (this.kind == HandlerKind.COMMAND)
				? new CommandOutcomeUnknownException(reason + ". The command may have been applied")
				: new ReplicaUnavailableException(reason);
		observe(failure);
		return failure;
	}

	private RuntimeException failed(Throwable failure) {
		observe(failure);
		if (failure instanceof Error error) {
			throw error;
		}
		if (failure instanceof RuntimeException ex) {
			return ex;
		}
		return new IllegalStateException("The %s '%s' failed unexpectedly".formatted(this.kind, this.name), failure);
	}

	private String outcome(Throwable failure) {
		if (failure instanceof CommandFailedException failed) {
			return failed.isDeclined() ? DECLINED : "failed";
		}
		if (failure instanceof CommandRejectedException rejected) {
			// A query is too large because of its result, which is not the caller's fault
			boolean tooLarge = rejected.getReason() == Reason.TOO_LARGE && this.kind == HandlerKind.COMMAND;
			// An index build alerts by itself if it fails or stalls
			return (tooLarge || rejected.getReason() == Reason.INDEX_INCOMPLETE) ? DECLINED : "rejected";
		}
		if (failure instanceof IllegalArgumentException || Violations.ofCall(failure) != null) {
			return DECLINED;
		}
		if (failure instanceof ReplicaUnavailableException) {
			return "unavailable";
		}
		return "unknown";
	}

	private void observe(Throwable failure) {
		String outcome = outcome(failure);
		if (!outcome.equals(DECLINED)) {
			this.scope.failed(failure);
		}
		observe(outcome);
	}

	private void observe(String outcome) {
		this.wait.end();
		this.scope.close();
		try {
			this.observer.completed(this.name, outcome, System.nanoTime() - this.startedNanos);
		}
		catch (RuntimeException | Error ex) {
			logger.warn("The observer of the %s '%s' failed; the %s itself is not affected".formatted(this.kind,
					this.name, this.kind), ex);
		}
	}

	/**
	 * Add the name of an application's query to its failure, because the client knows
	 * only its bytes.
	 */
	private Throwable withName(Throwable failure) {
		if (this.kind == HandlerKind.QUERY && failure.getClass() == ReplicaUnavailableException.class
				&& !this.name.startsWith(LibraryNames.PREFIX)) {
			return new ReplicaUnavailableException("%s (query '%s')".formatted(failure.getMessage(), this.name));
		}
		return failure;
	}

	private static Throwable unwrap(Throwable failure) {
		Throwable result = failure;
		while ((result instanceof CompletionException || result instanceof ExecutionException)
				&& result.getCause() != null) {
			result = result.getCause();
		}
		return result;
	}

}
