package dev.viewstamped.simulator.process;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.WriteSet;

/**
 * The production service of a process, together with the components that use it. It is
 * notified of what {@code MixedStateMachine} passes to the service.
 */
public interface HostedService {

	ServiceStateMachine service();

	/**
	 * Called before the service executes a command.
	 */
	default void executing(Invocation invocation, byte[] command) {
	}

	/**
	 * Called after the service has applied one of its own entries.
	 */
	void applied(Viewstamp viewstamp, long timestampNanos, WriteSet call);

	/**
	 * Called after the service has been given the state of a checkpoint.
	 */
	default void restored() {
	}

}
