package dev.viewstamped.internal.runtime;

import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.transport.MemberAddresses;
import dev.viewstamped.internal.transport.TransportSettings;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link ReplicaRuntime}.
 *
 * @param options the replica options. If the transport settings have no member ID, the
 * runtime locates the group, and the configuration in these options represents only this
 * process
 * @param client the client options
 * @param transport the connection settings, with the member ID, or with
 * {@link TransportSettings#NO_MEMBER} to request one from the group
 * @param addresses the member addresses of the initial configuration
 * @param storage the storage settings, or {@code null} in memory mode
 * @param join how to join a running group, or {@code null} if this process never does
 * @param discovery how to find the group, or {@code null} if its addresses are configured
 */
public record RuntimeSettings(ReplicaOptions options, ClientOptions client, TransportSettings transport,
		MemberAddresses addresses, @Nullable StorageSettings storage, @Nullable JoinSettings join,
		@Nullable DiscoverySettings discovery) {

	public RuntimeSettings {
		if (transport.memberId() == TransportSettings.NO_MEMBER && join == null && discovery == null) {
			throw new IllegalArgumentException("A replica without a member ID requires settings for joining a group");
		}
	}

	boolean mayJoin() {
		return this.join != null || this.discovery != null;
	}

}
