package dev.viewstamped.simulator;

/**
 * Simulates connections from replicas that do not know where the group is. A replica
 * connects to every peer that it exchanges messages with, and a peer that does not expect
 * the connection is notified of an unknown peer.
 */
final class Strangers {

	private final Cluster cluster;

	Strangers(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Check periodically for unexpected connections.
	 */
	void watch() {
		this.cluster.events().after(this.cluster.options().viewChangeTimeoutNanos() / 2, () -> {
			for (SimulatedReplica dialler : this.cluster.replicas()) {
				for (SimulatedReplica dialled : this.cluster.replicas()) {
					if (meets(dialler, dialled)) {
						dialled.onStranger(dialler);
					}
				}
			}
			watch();
		});
	}

	private boolean meets(SimulatedReplica dialler, SimulatedReplica dialled) {
		int from = dialler.memberId();
		int to = dialled.memberId();
		PacketSimulator packets = this.cluster.packets();
		return dialler != dialled && dialler.isUp() && dialled.isUp() && !dialler.isPaused() && !dialled.isPaused()
				&& dialler.exchangesWith(to) && !dialled.exchangesWith(from) && !packets.isBlocked(from, to)
				&& !packets.isBlocked(to, from);
	}

}
