package dev.viewstamped.internal.handler.execution;

import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.FailedCall;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerFailures;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.support.LongPoll;
import org.jspecify.annotations.Nullable;

/**
 * Runs query handlers against a snapshot of the local replica's state, on the event loop
 * or on a query thread.
 */
final class ServiceReader {

	private final PayloadMapper mapper;

	private final HandlerFailures failures;

	private final CurrentHandler handlers;

	private final StateView state;

	private final LongSupplier nanoTime;

	private final ContextPropagation propagation;

	private final CallEnvelope envelope;

	ServiceReader(PayloadMapper mapper, HandlerFailures failures, CurrentHandler handlers, StateView state,
			LongSupplier nanoTime, ContextPropagation propagation, CallEnvelope envelope) {
		this.propagation = propagation;
		this.envelope = envelope;

		this.mapper = mapper;
		this.failures = failures;
		this.handlers = handlers;
		this.state = state;
		this.nanoTime = nanoTime;
	}

	/**
	 * Run a query and return its encoded result or failure.
	 */
	byte[] runQuery(DecodedCall query) {
		Handler handler = query.handler();
		CallScope scope = CallScope.NONE;
		String traceId = null;
		try {
			scope = this.propagation.receive(HandlerKind.QUERY, handler.name(), this.envelope);
			traceId = (scope != CallScope.NONE) ? this.propagation.traceId() : null;
			return call(handler, () -> query.invoke(null));
		}
		catch (Throwable ex) {
			Throwable failure = this.envelope.refusalOr(ex);
			scope.failed(failure);
			return this.failures.of(new FailedCall(handler, this.envelope.isPresent(), traceId), failure);
		}
		finally {
			scope.close();
		}
	}

	/**
	 * Run a long poll.
	 * @param signal supplies the signal to wait for if there is nothing to report yet
	 * @return the result
	 */
	HandlerResult runQuery(Handler handler, LongPoll<Object> poll, Supplier<ChangeSignal> signal) {
		try {
			return call(handler, () -> {
				Object value = Objects.requireNonNull(handler.invoke(poll, null));
				byte[] result = this.mapper.encodeResult(handler.type(), value);
				return poll.isReady(value) ? HandlerResult.of(result)
						: HandlerResult.provisional(result, signal.get(), poll.waitMillis());
			});
		}
		catch (Throwable ex) {
			return HandlerResult.of(this.failures.of(new FailedCall(handler, false, null), ex));
		}
	}

	private <T extends @Nullable Object> T call(Handler handler, CurrentHandler.Call<T> call) throws Throwable {
		long startNanos = this.nanoTime.getAsLong();
		try {
			this.state.calledBy(this.envelope, handler.name());
			return this.handlers.run(this.state, call);
		}
		finally {
			handler.cost().record(this.nanoTime.getAsLong() - startNanos);
		}
	}

}
