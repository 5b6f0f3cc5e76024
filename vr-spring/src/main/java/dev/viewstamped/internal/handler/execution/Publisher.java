package dev.viewstamped.internal.handler.execution;

import java.util.function.Consumer;

/**
 * Takes the objects that handlers pass to {@link CommandContext#publish}.
 */
@FunctionalInterface
public interface Publisher {

	/**
	 * Called when a command publishes for the first time.
	 * @return a consumer for all events of that command, within its unit of work
	 */
	Consumer<Object> open(CallContext command);

}
