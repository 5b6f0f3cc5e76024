package dev.viewstamped.internal.handler.context;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.support.LibraryNames;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Takes the principal, the headers and the trace from the thread of a caller, and sets
 * them up on the thread of its handler. The library's own calls carry no context, because
 * capturing the user may need such a call to load the session.
 * <p>
 * A tracer that fails is logged and does not affect the call. Closing a scope from this
 * class never throws.
 */
public final class ContextPropagation {

	private static final Log logger = NonBlockingLog.of(ContextPropagation.class);

	/** Bound while this thread captures its user and headers, to prevent recursion. */
	private final ScopedValue<Boolean> capturing = ScopedValue.newInstance();

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	private volatile Sources sources = new Sources(null, List.of(), null);

	/**
	 * Connect the application's frameworks and interceptors. This is a separate step
	 * because their beans may depend on the group.
	 * @param principals the security framework, if any
	 * @param interceptors the interceptors, in order
	 * @param tracer the tracer, if any
	 */
	public void configure(@Nullable PrincipalHolder principals, List<CallInterceptor> interceptors,
			@Nullable CallTracer tracer) {
		this.sources = new Sources(principals, List.copyOf(interceptors), tracer);
	}

	/**
	 * Start a call on the caller's thread.
	 */
	public OutgoingCall send(HandlerKind kind, String name) {
		if (isOwn(name)) {
			return OutgoingCall.PLAIN;
		}
		CallEnvelope caller = caller();
		CallTracer tracer = this.sources.tracer();
		if (tracer == null) {
			return (caller == CallEnvelope.EMPTY) ? OutgoingCall.PLAIN : new OutgoingCall(caller, CallScope.NONE);
		}
		Map<String, String> trace = new LinkedHashMap<>();
		CallScope span = new Scope(start(() -> tracer.send(kind, name, trace)), null, this.throttled);
		return new OutgoingCall(CallEnvelope.of(caller.principal(), caller.headers(), trace), span);
	}

	/**
	 * Return the user and the headers that a call from this thread carries. Any nested
	 * call that is made to look them up carries no user and no headers.
	 */
	public CallEnvelope caller() {
		PrincipalHolder principals = this.sources.principals();
		List<CallInterceptor> interceptors = this.sources.interceptors();
		if ((principals == null && interceptors.isEmpty()) || this.capturing.isBound()) {
			return CallEnvelope.EMPTY;
		}
		return ScopedValue.where(this.capturing, true)
			.call(() -> CallEnvelope.of((principals != null) ? principals.get() : CallerPrincipal.NONE,
					headersFrom(interceptors), Map.of()));
	}

	private static Map<String, String> headersFrom(List<CallInterceptor> interceptors) {
		if (interceptors.isEmpty()) {
			return Map.of();
		}
		Map<String, String> headers = new LinkedHashMap<>();
		for (CallInterceptor interceptor : interceptors) {
			interceptor.addHeaders(headers);
			headers.forEach((name, value) -> Assert.state(name != null && value != null,
					() -> "%s added the header '%s' with a null name or value. Leave the header out instead"
						.formatted(interceptor.getClass().getName(), UserText.of(name))));
		}
		return Collections.unmodifiableMap(headers);
	}

	/**
	 * Set up the caller's context on the thread of a handler.
	 * @return the scope, which this thread must close
	 */
	public CallScope receive(HandlerKind kind, String name, CallEnvelope envelope) {
		PrincipalHolder principals = this.sources.principals();
		CallTracer tracer = this.sources.tracer();
		if ((principals == null && tracer == null) || isOwn(name)) {
			return CallScope.NONE;
		}
		if (principals != null) {
			principals.set(envelope);
		}
		return new Scope((tracer != null) ? start(() -> tracer.receive(kind, name, envelope.trace())) : CallScope.NONE,
				principals, this.throttled);
	}

	/**
	 * Set up the context for work that a command has deferred, such as a timer. That work
	 * runs without a user, in a new trace.
	 * @param kind the kind of work, such as {@code timer}
	 * @param cause the {@link #cause()} that the command stored, if any
	 * @return the scope, which this thread must close
	 */
	public CallScope follow(String kind, String name, @Nullable String cause) {
		PrincipalHolder principals = this.sources.principals();
		CallTracer tracer = this.sources.tracer();
		if ((principals == null && tracer == null) || isOwn(name)) {
			return CallScope.NONE;
		}
		return new Scope((tracer != null) ? start(() -> tracer.follow(kind, name, cause)) : CallScope.NONE, principals,
				this.throttled);
	}

	/**
	 * Return the trace link that the running command stores with its timers and events.
	 * @return a reference to the command's span, or {@code null} if it has none
	 */
	public @Nullable String cause() {
		CallTracer tracer = this.sources.tracer();
		return (tracer != null) ? tracer.currentSpan() : null;
	}

	/**
	 * Return the ID of the trace on this thread, which may be a caller's or a handler's.
	 * @return the ID, or {@code null} if there is no trace
	 */
	public @Nullable String traceId() {
		CallTracer tracer = this.sources.tracer();
		return (tracer != null) ? tracer.currentTraceId() : null;
	}

	private static boolean isOwn(String name) {
		return name.startsWith(LibraryNames.PREFIX);
	}

	private CallScope start(Supplier<CallScope> span) {
		try {
			return span.get();
		}
		catch (RuntimeException ex) {
			this.throttled.warn("start", "Failed to start the observation of a call, which continues without it", ex);
			return CallScope.NONE;
		}
	}

	private record Sources(@Nullable PrincipalHolder principals, List<CallInterceptor> interceptors,
			@Nullable CallTracer tracer) {
	}

	/**
	 * Ends a span and removes the user from the thread. Exceptions from the application's
	 * tracer or security code are logged, because they would stop the replica.
	 */
	private record Scope(CallScope span, @Nullable PrincipalHolder principals, ThrottledLog log) implements CallScope {

		@Override
		public void failed(Throwable failure) {
			try {
				this.span.failed(failure);
			}
			catch (RuntimeException | Error ex) {
				// Log only the class name, because the exception's own methods may throw
				this.log.warn("record",
						"Failed to record the failure of a call, because of a " + ex.getClass().getName(), null);
			}
		}

		@Override
		public void close() {
			try (this.span) {
				if (this.principals != null) {
					this.principals.clear();
				}
			}
			catch (RuntimeException | Error ex) {
				this.log.warn("close", "Failed to close the context of a call. The outcome of the call is not affected",
						ex);
			}
		}

	}

}
