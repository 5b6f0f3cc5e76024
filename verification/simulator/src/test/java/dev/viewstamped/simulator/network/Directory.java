package dev.viewstamped.simulator.network;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * Supplies the group's location to outside processes that can no longer find it through
 * the replicas they know (§7.4). This happens when those replicas are gone, will not be
 * healed, or were replaced so long ago that the same applies to every replica they know.
 */
final class Directory {

	private final Cluster cluster;

	Directory(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Return whether the group cannot be found by following referrals from the given
	 * addresses.
	 * @param addresses the addresses to start from
	 */
	boolean isNeeded(Collection<String> addresses) {
		List<SimulatedReplica> core = this.cluster.healed().core();
		List<SimulatedReplica> members = this.cluster.members();
		Deque<SimulatedReplica> referred = new ArrayDeque<>();
		Set<SimulatedReplica> known = new HashSet<>();
		for (SimulatedReplica replica : core) {
			if (addresses.contains(replica.address()) && known.add(replica)) {
				referred.add(replica);
			}
		}
		while (!referred.isEmpty()) {
			SimulatedReplica next = referred.remove();
			// A replica that is down may restart from its disk
			if (!next.isUp() || members.contains(next)) {
				return false;
			}
			for (SimulatedReplica replica : core) {
				if (reportsLocation(next) && next.exchangesWith(replica.memberId()) && known.add(replica)) {
					referred.add(replica);
				}
			}
		}
		return true;
	}

	/**
	 * Return whether a replica reports the group's location. A replica without state does
	 * not.
	 */
	private static boolean reportsLocation(SimulatedReplica replica) {
		ReplicaReport report = replica.cachedReport();
		return report.status() != Status.RECOVERING || report.membership()
			.standbys()
			.stream()
			.anyMatch((standby) -> standby.memberId() == replica.memberId());
	}

}
