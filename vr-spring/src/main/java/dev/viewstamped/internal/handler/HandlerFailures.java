package dev.viewstamped.internal.handler;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

import dev.viewstamped.internal.handler.failure.Failure;
import dev.viewstamped.internal.handler.failure.FailureCode;
import dev.viewstamped.internal.handler.failure.FailureTranslator;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import dev.viewstamped.internal.support.HeapGauge;
import dev.viewstamped.internal.support.OversizedChangesException;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Converts handler exceptions to failure results for the caller, and logs them. A refusal
 * by the application is logged at debug level, and anything else as a warning with its
 * stack trace.
 */
public final class HandlerFailures {

	private static final Log logger = NonBlockingLog.of(HandlerFailures.class);

	private static final String HOW_TO_REFUSE = ". If the exception is an intended refusal, declare it with 'throws', "
			+ "so that it reaches the caller as itself";

	private static final int FULL_PERCENT = 90;

	private final FailureTranslator translator;

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	/** A generic failure result, preallocated for when memory runs out. */
	private final byte[] unknown = new Failure("failure", "The handler failed, and no details are available").encode();

	private final IntSupplier memberId;

	private final Runnable onFatalError;

	public HandlerFailures(FailureTranslator translator, IntSupplier memberId, Runnable onFatalError) {
		this.translator = translator;
		this.memberId = memberId;
		this.onFatalError = onFatalError;
	}

	private void reportFatalError() {
		try {
			this.onFatalError.run();
		}
		catch (RuntimeException | Error ex) {
			logger.error("Failed to report that this process should be restarted", ex);
		}
	}

	/** Return the result for a failed call that has no span. */
	public byte[] of(FailedCall call, Throwable failure) {
		return of(call, failure, (_) -> {
		});
	}

	/**
	 * Return the result for a failed call. Never throws, whatever the failure.
	 * @param onError receives the failure, unless the application has declined the call
	 */
	public byte[] of(FailedCall call, Throwable failure, Consumer<Throwable> onError) {
		if (failure instanceof HandlerRefusal refusal) {
			onError.accept(failure);
			return FailureTranslator.toFailure(refusal).encode();
		}
		try {
			// One oversized allocation is the call's own failure
			if (failure instanceof OutOfMemoryError
					&& (String.valueOf(failure.getMessage()).matches("Metaspace|Compressed class space")
							|| (HeapGauge.JVM.estimate() >= FULL_PERCENT && HeapGauge.JVM.collect() >= FULL_PERCENT))) {
				reportFatalError();
			}
			Failure own = describeOwn(call, failure);
			boolean refusal = own == null && this.translator.isRefusal(failure, call.handler().signature().method());
			byte[] result = (own != null) ? encode(call, own)
					: this.translator.toFailure(failure, refusal, originOf(call)).encode();
			// A timer has no caller, so it has failed even if it was declined
			if (!refusal || !call.detailed()) {
				onError.accept(failure);
			}
			if (!refusal) {
				boolean declarable = own == null && FailureTranslator.canBeDeclaredAsRefusal(failure);
				this.throttled.warn(List.of(call.handler().name(), failure.getClass()),
						"The %s failed in %s%s".formatted(call, call.where(), declarable ? HOW_TO_REFUSE : ""),
						failure);
			}
			else if (logger.isDebugEnabled()) {
				logger.debug("The %s was refused in %s: %s%s".formatted(call, call.where(), failure,
						(failure.getCause() != null) ? ", caused by " + failure.getCause() : ""));
			}
			return result;
		}
		catch (RuntimeException | Error ex) {
			// An application exception may itself throw from getMessage()
			onError.accept(failure);
			return logUndescribable(call, failure.getClass(), ex);
		}
	}

	private byte[] logUndescribable(FailedCall call, Class<?> failure, Throwable ex) {
		try {
			this.throttled.warn(List.of(call.handler().name(), failure),
					"The %s failed in %s with a %s, and logging that failure threw a %s".formatted(call, call.where(),
							failure.getName(), ex.getClass().getName()),
					null);
			return encode(call, Objects.requireNonNull(Failure.in(this.unknown)));
		}
		catch (RuntimeException | Error _) {
			// There is not even enough memory to log, so the process needs a restart
			reportFatalError();
			return this.unknown;
		}
	}

	/**
	 * Describe a failure that the JVM or this library has raised.
	 * @return the failure, or {@code null} if the handler has thrown it
	 */
	private static @Nullable Failure describeOwn(FailedCall call, Throwable failure) {
		// No switch, which fails for good if the heap is full when the JVM links it
		if (failure instanceof OutOfMemoryError) {
			return describeOutOfMemory(call);
		}
		if (failure instanceof StackOverflowError) {
			return new Failure("stack-overflow", "The %s overflowed the stack".formatted(call));
		}
		if (failure instanceof UnreadableJsonException) {
			return new Failure("unreadable-" + call.handler().type().kind(),
					"The %s cannot be read: %s".formatted(call, failure.getMessage()));
		}
		if (failure instanceof OversizedChangesException) {
			return new Failure("changes-too-large", "The %s was not applied: %s".formatted(call, failure.getMessage()));
		}
		if (failure instanceof UnwritableResultException) {
			return new Failure("unwritable-result", "The result of the %s cannot be written as JSON: %s".formatted(call,
					FailureCode.of(failure).message()));
		}
		return null;
	}

	private static Failure describeOutOfMemory(FailedCall call) {
		return new Failure("out-of-memory", "The %s ran out of memory".formatted(call));
	}

	public byte[] outOfMemory(FailedCall call) {
		return encode(call, describeOutOfMemory(call));
	}

	public byte[] tooLarge(FailedCall call, int changes, int bytes) {
		this.throttled.warn(call.handler().name(),
				("The %s was not applied because it is too large: it changed %s entries, which take %s "
						+ "bytes including its result, in %s")
					.formatted(call, changes, bytes, call.where()),
				null);
		return encode(call,
				new Failure("changes-too-large",
						("The %s was not applied: it changed %s entries, which take %s bytes including its result, "
								+ "but the limit is %s. Split it into several commands")
							.formatted(call, changes, bytes, Entry.MAX_PAYLOAD_BYTES)));
	}

	public byte[] resultTooLarge(FailedCall call, int bytes, int maxBytes) {
		return encode(call, new Failure("result-too-large",
				("The result of the %s has %s bytes, but the limit is %s (vr.limits.command-size). " + "%s").formatted(
						call, bytes, maxBytes,
						(call.handler().type().kind() == HandlerKind.QUERY)
								? "Read fewer partitions at a time, or only one"
								: "Nothing was changed. Return a smaller result, and fetch the rest with a query")));
	}

	public boolean isTimeout(byte[] result) {
		return Failure.hasCode(result, FailureTranslator.TIMEOUT);
	}

	public byte[] timedOut(FailedCall call) {
		return encode(call, new Failure(FailureTranslator.TIMEOUT,
				("The %s was aborted because it ran longer than vr.limits.command-time. Its changes were discarded, "
						+ "but calls that it made from other threads, such as those of a parallel stream, "
						+ "are separate commands and may take effect")
					.formatted(call)));
	}

	public void logInterrupt(FailedCall call, StackTraceElement[] stack) {
		RuntimeException where = new RuntimeException("Stack trace of the handler");
		where.setStackTrace(stack);
		this.throttled.error(List.of(call.handler().name(), InterruptedException.class),
				"Interrupting the %s in %s: it exceeded vr.limits.command-time, or another replica became the primary"
					.formatted(call, call.where()),
				where);
	}

	private byte[] encode(FailedCall call, Failure failure) {
		return failure.at(originOf(call)).encode();
	}

	private Failure.@Nullable Origin originOf(FailedCall call) {
		return call.detailed() ? new Failure.Origin(call.toString(), this.memberId.getAsInt(), call.traceId()) : null;
	}

}
