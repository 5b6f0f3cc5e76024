package dev.viewstamped.simulator.process;

import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.state.WriteSet;

/**
 * The production service of a witness that keeps the state. It has no handlers and
 * declares no maps.
 */
public final class WitnessService implements HostedService {

	private final ServiceStateMachine service = ServiceReplica.of((state) -> List.of()).service();

	@Override
	public ServiceStateMachine service() {
		return this.service;
	}

	@Override
	public void applied(Viewstamp viewstamp, WriteSet call) {
	}

}
