package dev.viewstamped.simulator.network;

import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * Simulates connections from replicas that do not know where the group is. A replica
 * connects to every peer that it exchanges messages with, and a peer that does not expect
 * the connection is notified of an unknown peer.
 */
public final class UnknownPeers {

	private final Cluster cluster;

	public UnknownPeers(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Check periodically for unexpected connections.
	 */
	public void watch() {
		this.cluster.events().after(this.cluster.options().viewChangeTimeoutNanos() / 2, () -> {
			for (SimulatedReplica initiator : this.cluster.replicas()) {
				for (SimulatedReplica acceptor : this.cluster.replicas()) {
					if (connectsUnexpectedly(initiator, acceptor)) {
						acceptor.onUnknownPeer(initiator);
					}
				}
			}
			watch();
		});
	}

	private boolean connectsUnexpectedly(SimulatedReplica initiator, SimulatedReplica acceptor) {
		int from = initiator.memberId();
		int to = acceptor.memberId();
		PacketSimulator packets = this.cluster.packets();
		return initiator != acceptor && initiator.isUp() && acceptor.isUp() && !initiator.isPaused()
				&& !acceptor.isPaused() && initiator.exchangesWith(to) && !acceptor.exchangesWith(from)
				&& !packets.isBlocked(from, to) && !packets.isBlocked(to, from);
	}

}
