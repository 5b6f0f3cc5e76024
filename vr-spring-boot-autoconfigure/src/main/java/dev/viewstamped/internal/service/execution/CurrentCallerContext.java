package dev.viewstamped.internal.service.execution;

import java.util.Map;

import dev.viewstamped.CallerContext;
import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.internal.service.map.CurrentHandler;
import dev.viewstamped.internal.service.propagation.ContextPropagation;

/**
 * The {@link CallerContext} that beans are injected with. Delegates to the call that the
 * current thread is executing.
 */
public final class CurrentCallerContext implements CallerContext {

	private final CurrentHandler handlers;

	private final ContextPropagation propagation;

	public CurrentCallerContext(CurrentHandler handlers, ContextPropagation propagation) {
		this.handlers = handlers;
		this.propagation = propagation;
	}

	@Override
	public CallerPrincipal principal() {
		return current().principal();
	}

	@Override
	public Map<String, String> headers() {
		return current().headers();
	}

	private CallerContext current() {
		CallerContext caller = this.handlers.caller();
		return (caller != null) ? caller : this.propagation.caller();
	}

}
