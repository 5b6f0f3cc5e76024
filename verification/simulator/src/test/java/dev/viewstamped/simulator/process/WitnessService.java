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

	private final ServiceReplica replica = ServiceReplica.of((state) -> List.of());

	private final SimulatedReplica process;

	private final Cluster cluster;

	public WitnessService(SimulatedReplica process, Cluster cluster) {
		this.process = process;
		this.cluster = cluster;
	}

	@Override
	public ServiceStateMachine service() {
		return this.replica.service();
	}

	@Override
	public void applied(Viewstamp viewstamp, long timestampNanos, WriteSet call) {
		// The full members may get this command only as part of the witness's checkpoint
		if (this.cluster.options().runsMaps()) {
			this.cluster.maps().applied(this.process, this.replica.mapper(), viewstamp, call);
		}
	}

}
