package dev.viewstamped.internal.service.handler;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.service.common.HandlerRefusal;
import dev.viewstamped.internal.service.json.UnreadableJsonException;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Converts handler exceptions to failure results for the caller, and logs them with their
 * stack traces.
 */
public final class HandlerFailures {

	private static final Log logger = LogFactory.getLog(HandlerFailures.class);

	private final PayloadMapper mapper;

	/** Preallocated, so that it is available when memory runs out. */
	private final byte[] unknown;

	private final Runnable onFatalError;

	public HandlerFailures(PayloadMapper mapper, Runnable onFatalError) {
		this.onFatalError = onFatalError;
		this.mapper = mapper;
		this.unknown = mapper.encodeFailure("failure", "The handler failed, and no details are available");
	}

	/**
	 * Report that the process needs a restart.
	 */
	public void reportFatalError() {
		try {
			this.onFatalError.run();
		}
		catch (RuntimeException | Error ex) {
			logger.error("Failed to report that this process should be restarted", ex);
		}
	}

	/**
	 * Return the result for a failed call. Never throws, whatever the failure.
	 */
	public byte[] of(HandlerKind kind, Handler handler, Throwable failure) {
		if (failure instanceof HandlerRefusal refusal) {
			return this.mapper.encodeRefusal(refusal);
		}
		if (failure instanceof OutOfMemoryError) {
			reportFatalError();
		}
		try {
			byte[] result = describe(kind, handler, failure);
			logger.warn("The %s '%s' failed in %s".formatted(kind, handler.name(), handler), failure);
			return result;
		}
		catch (RuntimeException | Error ex) {
			// An application exception may itself throw from getMessage()
			return logUndescribable(kind, handler, failure.getClass(), ex);
		}
	}

	private byte[] logUndescribable(HandlerKind kind, Handler handler, Class<?> failure, Throwable ex) {
		try {
			logger.warn("The %s '%s' failed in %s with a %s, and logging that failure threw a %s".formatted(kind,
					handler.name(), handler, failure.getName(), ex.getClass().getName()));
		}
		catch (RuntimeException | Error ignored) {
			// There is not even enough memory to log, so the process needs a restart
			reportFatalError();
		}
		return this.unknown;
	}

	private byte[] describe(HandlerKind kind, Handler handler, Throwable failure) {
		if (failure instanceof OutOfMemoryError) {
			return failed("out-of-memory", "The %s '%s' ran out of memory", kind, handler);
		}
		if (failure instanceof StackOverflowError) {
			return failed("stack-overflow", "The %s '%s' overflowed the stack", kind, handler);
		}
		if (failure instanceof UnreadableJsonException) {
			return this.mapper.encodeFailure("unreadable-" + kind,
					"The %s '%s' cannot be read: %s".formatted(kind, handler.name(), failure.getMessage()));
		}
		if (failure instanceof UnwritableResultException) {
			return this.mapper.encodeFailure("unwritable-result",
					"The result of the %s '%s' cannot be written as JSON: %s".formatted(kind, handler.name(),
							FailureCode.of(failure).message()));
		}
		FailureCode code = FailureCode.of(failure);
		HttpError error = HttpError.of(failure);
		return this.mapper.encodeFailure(code.code(), error.status(),
				error.reason().isEmpty() ? code.message() : error.reason());
	}

	/**
	 * Return the result for a command whose changes are too large for one log entry.
	 */
	public byte[] tooLarge(Handler handler, int changes, int bytes) {
		logger.warn(("The command '%s' was not applied because it is too large: it changed %s entries, which take %s "
				+ "bytes including its result")
			.formatted(handler.name(), changes, bytes));
		return this.mapper.encodeFailure("changes-too-large",
				("The command '%s' was not applied: it changed %s "
						+ "entries, which take %s bytes including its result, but the limit is %s. "
						+ "Split it into several commands")
					.formatted(handler.name(), changes, bytes, Entry.MAX_PAYLOAD_BYTES));
	}

	/**
	 * Return the result for a command whose return value exceeds the size limit.
	 */
	public byte[] resultTooLarge(Handler handler, int bytes, int maxBytes) {
		return this.mapper.encodeFailure("result-too-large",
				("The result of the command '%s' has %s bytes, but the "
						+ "limit is %s (vr.limits.command-size). Nothing was changed. "
						+ "Return a smaller result, and fetch the rest with a query")
					.formatted(handler.name(), bytes, maxBytes));
	}

	/**
	 * Return whether a result reports that its command timed out.
	 */
	public boolean isTimeout(byte[] result) {
		return this.mapper.isFailure(result, PayloadMapper.TIMEOUT);
	}

	/**
	 * Return the result for a command that timed out.
	 */
	public byte[] timedOut(Handler handler) {
		return failed(PayloadMapper.TIMEOUT,
				"The %s '%s' was aborted because it ran longer than vr.limits.command-time", HandlerKind.COMMAND,
				handler);
	}

	/**
	 * Log that a command is being interrupted, with the handler's current stack trace.
	 */
	public void logInterrupt(Handler handler, StackTraceElement[] stack) {
		RuntimeException where = new RuntimeException("Stack trace of the handler");
		where.setStackTrace(stack);
		logger.error(("Interrupting the command '%s' in %s: it exceeded vr.limits.command-time, or another replica "
				+ "became the primary")
			.formatted(handler.name(), handler), where);
	}

	private byte[] failed(String code, String message, HandlerKind kind, Handler handler) {
		return this.mapper.encodeFailure(code, message.formatted(kind, handler.name()));
	}

}
