package dev.viewstamped.internal.handler.failure;

import java.lang.reflect.Method;
import java.util.stream.Stream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;

/**
 * Translates a handler's exception to a {@link Failure}, and a failure to the exception
 * that the caller receives.
 */
public final class FailureTranslator {

	/** The transmitted failure code of a command that the state quota refused. */
	public static final String STATE_FULL = "vr.state-full";

	/**
	 * The variant of {@link #STATE_FULL} for a share that drains by itself.
	 */
	public static final String BACKLOG_FULL = "vr.backlog-full";

	/**
	 * The transmitted failure code of a command that ran for too long.
	 */
	public static final String TIMEOUT = "vr.timeout";

	/** What callers see for {@link #TIMEOUT}, and for a handler's own timeout. */
	public static final String CALLER_TIMEOUT = "timeout";

	/**
	 * Precedes the reason in the transmitted failure code of a {@link HandlerRefusal}.
	 */
	private static final String REFUSED = "vr.refused.";

	/** Limits the causes that are examined, because they may form a cycle. */
	private static final int MAX_CAUSES = 16;

	private static final Log logger = NonBlockingLog.of(FailureTranslator.class);

	private final AllowedExceptions allowed = new AllowedExceptions();

	private final ExceptionCodec exceptions;

	public FailureTranslator(JsonMapper mapper) {
		this.exceptions = new ExceptionCodec(this.allowed, mapper);
	}

	public AllowedExceptions allowed() {
		return this.allowed;
	}

	/**
	 * Return whether a handler refused its call on purpose, as opposed to failing
	 * unexpectedly.
	 */
	public boolean isRefusal(Throwable thrown, Method handler) {
		return isRefusal(thrown, handler, MAX_CAUSES);
	}

	private boolean isRefusal(Throwable thrown, Method handler, int causes) {
		// A handler is interrupted at its time limit
		if (!(thrown instanceof Exception) || thrown instanceof InterruptedException || causes == 0) {
			return false;
		}
		int status = HttpError.of(thrown).status();
		if (status > 0) {
			return status < 500;
		}
		if (Denial.of(thrown) != Denial.NONE || Violations.of(thrown) != null
				|| AllowedExceptions.isLibraryRefusal(thrown.getClass())) {
			return true;
		}
		Throwable cause = thrown.getCause();
		return this.allowed.isExpected(thrown, handler) && (cause == null || isRefusal(cause, handler, causes - 1));
	}

	/**
	 * Return whether declaring this exception in the handler's throws clause would make
	 * it count as a deliberate refusal of the call, instead of an unexpected failure.
	 */
	public static boolean canBeDeclaredAsRefusal(Throwable thrown) {
		return AllowedExceptions.isSpecific(thrown.getClass()) && !AllowedExceptions.isFault(thrown.getClass())
				&& thrown.getCause() == null && HttpError.of(thrown).status() == 0;
	}

	public static Failure toFailure(HandlerRefusal refusal) {
		boolean backlog = refusal.getReason() == Reason.STATE_FULL && refusal.isRetryable();
		return new Failure(backlog ? BACKLOG_FULL : REFUSED + refusal.getReason(),
				String.valueOf(refusal.getMessage()));
	}

	/**
	 * Convert a handler's exception to a failure.
	 * @param refusal the result of {@link #isRefusal}
	 * @param origin the origin, or {@code null} if the caller needs no details
	 */
	public Failure toFailure(Throwable thrown, boolean refusal, Failure.@Nullable Origin origin) {
		FailureCode code = FailureCode.of(thrown);
		HttpError error = HttpError.of(thrown);
		return new Failure(code.code(), error.status(), error.reason().isEmpty() ? code.message() : error.reason(),
				(origin != null) ? new Failure.Details(origin, refusal, Denial.of(thrown), responseOf(thrown),
						this.exceptions.write(thrown, refusal)) : null);
	}

	private static byte @Nullable [] responseOf(Throwable thrown) {
		try {
			byte[] response = HttpError.WEB_PRESENT ? WebErrors.writeResponse(thrown) : null;
			return (response != null && response.length <= ExceptionCodec.MAX_BYTES) ? response : null;
		}
		catch (RuntimeException ex) {
			logger.debug("Only the status of the exception is sent, because its problem detail cannot be written", ex);
			return null;
		}
	}

	/**
	 * Return the exception that {@code VrOperations} throws for a failure.
	 */
	public VrException toException(Failure failure) {
		VrException plain = toPlainException(failure);
		Failure.Details details = failure.details();
		if (details == null || !(plain instanceof CommandFailedException failed)) {
			return plain;
		}
		String code = failed.getCode();
		String description = describe(code, failure.message(), details.origin());
		Throwable standIn = standIn(failure, details, failed.getCause());
		Exception rebuilt = rebuild(failure, details);
		if (rebuilt == null) {
			return new CommandFailedException(code, description, standIn, details.refusal());
		}
		if (standIn != null && HttpError.of(rebuilt).status() == 0 && Denial.of(rebuilt) == Denial.NONE) {
			// The HTTP status or security denial came from a cause or subclass that was
			// not sent, so add a substitute cause that carries it
			rebuilt.initCause(standIn);
		}
		if (details.refusal() || failure.status() == 0) {
			return new CommandFailedException(code, failure.message(), rebuilt, details.refusal());
		}
		// Attach a note that names the member whose log has the original stack trace
		CommandFailedException origin = new CommandFailedException(code, description);
		origin.setStackTrace(new StackTraceElement[0]);
		rebuilt.addSuppressed(origin);
		return new CommandFailedException(code, description, rebuilt);
	}

	/**
	 * Return the exception for a failure without regard to its details, so that no class
	 * of the application is involved.
	 */
	public static VrException toPlainException(Failure failure) {
		String code = failure.code();
		if (code.equals(STATE_FULL) || code.equals(BACKLOG_FULL)) {
			return new CommandRejectedException(failure.message(), Reason.STATE_FULL, code.equals(BACKLOG_FULL));
		}
		if (code.startsWith(REFUSED)) {
			return new CommandRejectedException(failure.message(),
					Stream.of(Reason.values())
						.filter((reason) -> code.equals(REFUSED + reason))
						.findFirst()
						.orElse(Reason.OTHER));
		}
		return new CommandFailedException(code.equals(TIMEOUT) ? CALLER_TIMEOUT : code, failure.message(),
				(HttpError.WEB_PRESENT && failure.status() > 0) ? WebErrors.standIn(failure.status(), failure.message())
						: null);
	}

	private static @Nullable Throwable standIn(Failure failure, Failure.Details details, @Nullable Throwable status) {
		if (HttpError.WEB_PRESENT && details.response() != null) {
			return WebErrors.standIn(details.response());
		}
		return (status != null) ? status : details.denial().toException(failure.message());
	}

	private @Nullable Exception rebuild(Failure failure, Failure.Details details) {
		try {
			return (details.exception() != null) ? this.exceptions.read(details.exception(), failure.message()) : null;
		}
		catch (MalformedDataException ex) {
			logger.warn("The exception of the %s is malformed".formatted(details.origin().call()), ex);
			return null;
		}
	}

	private static String describe(String code, String message, Failure.Origin origin) {
		return "The %s failed on member %s (code %s%s)%s".formatted(origin.call(), origin.member(), code,
				(origin.traceId() != null) ? ", trace ID " + origin.traceId() : "",
				message.isEmpty() ? "" : ": " + message);
	}

	/**
	 * Return the exception that a proxied handler method throws to its caller on failure.
	 * @return the handler's exception if it was rebuilt and the method may throw it, or
	 * else the given exception
	 */
	public static Throwable thrownBy(Method method, CommandFailedException failure) {
		Throwable cause = failure.getCause();
		if (cause == null || (HttpError.WEB_PRESENT && WebErrors.isStandIn(cause))) {
			return failure;
		}
		// Spring's class proxies let Kotlin methods throw undeclared checked exceptions
		Class<?> owner = method.getDeclaringClass();
		boolean throwable = cause instanceof RuntimeException
				|| ReflectionUtils.declaresException(method, cause.getClass())
				|| (KotlinDetector.isKotlinType(owner) && !owner.isInterface());
		return throwable ? cause : failure;
	}

}
