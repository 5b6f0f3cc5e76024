package dev.viewstamped.internal.group;

import java.time.Duration;

import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.runtime.DiscoverySettings;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.runtime.JoinSettings;
import dev.viewstamped.internal.runtime.OverflowSpace;
import dev.viewstamped.internal.runtime.StorageSettings;
import dev.viewstamped.internal.transport.MemberAddresses;
import dev.viewstamped.internal.transport.TransportSettings;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which this process takes part in a group, as a replica or as a
 * client.
 *
 * @param client the client options, which also apply to a replica
 * @param transport the connection settings
 * @param addresses the member addresses of the initial configuration
 * @param links the settings for reaching the other groups of the application
 * @param requestTimeout how long a call waits before it fails with an unknown outcome
 * @param viewChangeTimeout how long the primary may be silent before it is suspected
 * @param layout the areas of the state, with their shares of the quota
 * @param maxParked the maximum number of parked events for each listener
 * @param heap the share of the heap that this group may use
 * @param replica the settings of the local replica, or {@code null} in client mode
 * @param discovery how to find the group, or {@code null} if its addresses are configured
 */
public record GroupSettings(ClientOptions client, TransportSettings transport, MemberAddresses addresses,
		LinkSettings links, Duration requestTimeout, Duration viewChangeTimeout, StateLayout layout, int maxParked,
		HeapBudget heap, @Nullable LocalReplica replica, @Nullable DiscoverySettings discovery) {

	/**
	 * Return whether this process is a witness, which runs none of the application.
	 */
	public boolean isWitness() {
		return this.replica != null && this.replica.options().kind().isWitness();
	}

	/**
	 * The settings that apply only to a replica.
	 *
	 * @param options the protocol options
	 * @param storage the storage settings, or {@code null} in memory mode
	 * @param overflow where old pages go that have no room in the heap, or {@code null}
	 * if there is no such place
	 * @param join how the replica joins a running group, or {@code null} if it never does
	 * @param drainTimeout how long to wait on shutdown until the other members no longer
	 * need this replica
	 * @param inlineHandlers whether fast handlers may run on the event loop
	 */
	public record LocalReplica(ReplicaOptions options, @Nullable StorageSettings storage,
			@Nullable OverflowSpace overflow, @Nullable JoinSettings join, Duration drainTimeout,
			boolean inlineHandlers) {
	}

}
