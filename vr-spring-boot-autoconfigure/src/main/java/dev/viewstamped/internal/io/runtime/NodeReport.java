package dev.viewstamped.internal.io.runtime;

import java.util.List;

import dev.viewstamped.internal.io.storage.StorageReport;
import dev.viewstamped.internal.io.transport.ConnectionReport;
import dev.viewstamped.internal.io.transport.TransportCounters;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Role;

import org.jspecify.annotations.Nullable;

/**
 * Status snapshot of the local node, a replica or a client: whether it is available,
 * which replica it takes for the primary, and the state of its connections and storage.
 *
 * @param group the group's name
 * @param replica the replica; {@code null} in an application that is only a client
 * @param primary member id of the primary, -1 while unknown
 * @param condition what keeps the node from serving, if anything
 * @param links the links to other members, in the order of the configuration
 * @param counters what the transport has counted
 * @param storage what the replica keeps on disk; {@code null} in memory mode and in an
 * application that is only a client
 */
public record NodeReport(String group, @Nullable ReplicaReport replica, int primary, @Nullable Condition condition,
		List<ConnectionReport> links, TransportCounters counters, @Nullable StorageReport storage) {

	/**
	 * Whether this node can serve: its replica is available, and the primary takes
	 * commands from it; or, in an application that is only a client, a primary is known.
	 * @return {@code true} if it can serve
	 */
	public boolean isAvailable() {
		return (this.replica != null) ? this.replica.available() && !isCutOff(this.replica, this.links)
				: this.primary >= 0;
	}

	/**
	 * Whether the replica of this node is the primary.
	 * @return {@code true} if it was at that moment
	 */
	public boolean isPrimary() {
		return this.replica != null && this.replica.role() == Role.PRIMARY;
	}

	/**
	 * What has to be added to this machine's wall clock to get the time of the group.
	 * @return nanoseconds, 0 unless a quorum contradicts that clock
	 */
	public long clockCorrectionNanos() {
		return (this.replica != null) ? this.replica.figures().clockCorrectionNanos() : 0;
	}

	/**
	 * Whether nothing can be sent to the primary, though it is heard: each of two members
	 * dials the other one, and the primary may not know yet where this one is.
	 */
	static boolean isCutOff(ReplicaReport replica, List<ConnectionReport> links) {
		return links.stream().anyMatch((link) -> link.memberId() == replica.primary() && !link.connected());
	}

}
