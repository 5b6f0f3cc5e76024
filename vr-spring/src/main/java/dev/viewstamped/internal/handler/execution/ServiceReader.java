package dev.viewstamped.internal.handler.execution;

import java.lang.ScopedValue.CallableOp;
import java.util.Objects;
import java.util.function.Supplier;

import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.FailedCall;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.spi.LongPoll;
import org.jspecify.annotations.Nullable;

/**
 * Runs query handlers against a snapshot of the local replica's state, on the event loop
 * or on a query thread.
 */
final class ServiceReader {

	private final StateView state;

	private final HandlerEnvironment environment;

	private final CallEnvelope envelope;

	ServiceReader(StateView state, CallEnvelope envelope, HandlerEnvironment environment) {
		this.state = state;
		this.environment = environment;
		this.envelope = envelope;
	}

	byte[] runQuery(DecodedCall query) {
		Handler handler = query.handler();
		CallScope scope = CallScope.NONE;
		String traceId = null;
		try {
			scope = this.environment.propagation().receive(HandlerKind.QUERY, handler.name(), this.envelope);
			traceId = (scope != CallScope.NONE) ? this.environment.propagation().traceId() : null;
			byte[] result = call(handler, () -> query.invoke(null));
			// A query on several partitions runs as a command if they are in different
			// groups. Apply the size limit of commands here too, so that both cases agree
			int maxBytes = this.environment.maxPayloadBytes();
			return (result.length > maxBytes && query.footprint().maySpanGroups()) ? this.environment.failures()
				.resultTooLarge(new FailedCall(handler, true, traceId), result.length, maxBytes) : result;
		}
		catch (Throwable ex) {
			return this.environment.failures()
				.of(new FailedCall(handler, !handler.isOwn(), traceId), this.envelope.refusalOr(ex), scope::failed);
		}
		finally {
			scope.close();
		}
	}

	/**
	 * Run a long poll.
	 * @param signal supplies the signal to wait for if there is nothing to report yet
	 */
	HandlerResult runQuery(Handler handler, LongPoll<Object> poll, Supplier<ChangeSignal> signal) {
		try {
			return call(handler, () -> {
				Object value = Objects.requireNonNull(handler.invoke(poll, null));
				byte[] result = this.environment.mapper().encodeResult(handler.type(), value);
				return poll.isReady(value) ? HandlerResult.of(result)
						: HandlerResult.provisional(result, signal.get(), poll.waitMillis());
			});
		}
		catch (Throwable ex) {
			return HandlerResult.of(this.environment.failures().of(new FailedCall(handler, false, null), ex));
		}
	}

	private <T extends @Nullable Object> T call(Handler handler, CallableOp<T, Throwable> call) throws Throwable {
		long startNanos = this.environment.nanoTime().getAsLong();
		try {
			this.state.calledBy(this.envelope, handler.name());
			return this.environment.handlers().run(this.state, call);
		}
		finally {
			handler.cost().record(this.environment.nanoTime().getAsLong() - startNanos);
		}
	}

}
