package dev.viewstamped.internal.handler.execution;

import java.util.function.LongSupplier;

import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerFailures;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.map.Footprint;

/**
 * The collaborators and settings shared by all command and query executions of a replica.
 *
 * @param mapper decodes calls and encodes results
 * @param failures converts exceptions to results
 * @param handlers binds the state to the thread of a handler
 * @param propagation carries the context of calls to the handlers
 * @param plugins the hooks for features such as timers, events and transactions
 * @param nanoTime the clock that measures how long handlers take
 * @param maxPayloadBytes the maximum size of a command's result
 * @param maxHeldBytes the heap that the entries of one command may take
 * @param inlineHandlers whether fast handlers may run on the event loop
 * @param hasGlobalState whether this is group 0
 */
record HandlerEnvironment(PayloadMapper mapper, HandlerFailures failures, CurrentHandler handlers,
		ContextPropagation propagation, Plugins plugins, LongSupplier nanoTime, int maxPayloadBytes, long maxHeldBytes,
		boolean inlineHandlers, boolean hasGlobalState) {

	boolean mayRunInline(Handler handler) {
		return this.inlineHandlers && handler.cost().isFast();
	}

	/**
	 * Return whether a call can run without checking that this group owns its partitions
	 * and that they are not locked. This applies to calls without partitions. A call that
	 * uses the global state must also be in group 0, or be one of the library's own.
	 */
	boolean isUnrestricted(Handler handler, Footprint footprint, CallEnvelope envelope) {
		return footprint == Footprint.NONE || (footprint == Footprint.GLOBAL && envelope.routing() == CallRouting.NONE
				&& (this.hasGlobalState || handler.isOwn()));
	}

}
