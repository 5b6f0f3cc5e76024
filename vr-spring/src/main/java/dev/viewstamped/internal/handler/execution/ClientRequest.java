package dev.viewstamped.internal.handler.execution;

import java.util.Objects;

import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;

/**
 * {@link CommandOrigin} of a command that a client has sent.
 *
 * @param handler the handler of the command
 * @param payload the command
 * @param envelope the envelope in the payload
 * @param invocation the request, and the position of its entry
 */
record ClientRequest(Handler handler, byte[] payload, CallEnvelope envelope,
		Invocation invocation) implements CommandOrigin {

	/**
	 * {@inheritDoc} A retry after a deferral carries these values in its envelope.
	 */
	@Override
	public CallRouting.Retry firstRequest() {
		CallRouting.Retry first = this.envelope.routing().retry();
		return (first != null) ? first
				: new CallRouting.Retry(CallIds.ofRequest(this.invocation), this.invocation.timestampNanos());
	}

	@Override
	public boolean isScheduled() {
		return false;
	}

	@Override
	public boolean mayHaveCrashedPrimary() {
		return this.invocation.request().repeated();
	}

	@Override
	public Footprint footprint(Footprint declared) {
		return declared;
	}

	@Override
	public Object claimKey() {
		return CallIds.ofRequest(this.invocation);
	}

	@Override
	public HandlerResult defer(Admission admission) {
		ChangeSignal signal = admission.signal();
		return (signal != null) ? HandlerResult.parked(signal) : ServiceStateMachine.withoutChanges(this.handler.name(),
				Objects.requireNonNull(admission.deferral()).with(firstRequest()).encode());
	}

	@Override
	public CallScope openScope(ContextPropagation propagation) {
		return propagation.receive(this.handler.type().kind(), this.handler.name(), this.envelope);
	}

}
