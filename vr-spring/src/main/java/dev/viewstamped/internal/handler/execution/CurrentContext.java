package dev.viewstamped.internal.handler.execution;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.CallerContext;
import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.CurrentHandler;

/**
 * The {@link CommandContext} and {@link CallerContext} that beans are injected with.
 * Delegates to the call that the current thread is executing. One bean serves both types,
 * so that neither is ambiguous.
 */
public final class CurrentContext implements CommandContext {

	private final CurrentHandler handlers;

	private final ContextPropagation propagation;

	public CurrentContext(CurrentHandler handlers, ContextPropagation propagation) {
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

	@Override
	public long opNumber() {
		return this.handlers.command().opNumber();
	}

	@Override
	public Instant time() {
		return this.handlers.command().time();
	}

	@Override
	public UUID id() {
		return this.handlers.command().id();
	}

	@Override
	public int level() {
		return this.handlers.command().level();
	}

	@Override
	public UUID schedule(Instant when, Command<?> command) {
		return this.handlers.command().schedule(when, command);
	}

	@Override
	public boolean cancel(UUID timer) {
		return this.handlers.command().cancel(timer);
	}

	@Override
	public void publish(Object event) {
		this.handlers.command().publish(event);
	}

	private CallerContext current() {
		CallerContext caller = this.handlers.caller();
		return (caller != null) ? caller : this.propagation.caller();
	}

}
