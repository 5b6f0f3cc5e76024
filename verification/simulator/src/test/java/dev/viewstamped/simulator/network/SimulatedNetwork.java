package dev.viewstamped.simulator.network;

import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedNode;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * The network as seen by one incarnation of a replica.
 */
public final class SimulatedNetwork implements Network {

	private final int memberId;

	private final Cluster cluster;

	private final SimulatedNode process;

	public SimulatedNetwork(int memberId, Cluster cluster, SimulatedNode process) {
		this.process = process;
		this.memberId = memberId;
		this.cluster = cluster;
	}

	@Override
	public void send(int memberId, PeerMessage message) {
		InvariantViolation.check(message.header().from() == this.memberId && memberId != this.memberId, "SENDER",
				"member %d sent to %d %s", this.memberId, memberId, message);
		this.cluster.witnessChecker().sent(this.cluster.replica(this.memberId), memberId, message);
		this.cluster.clockStepChecker().sent(message);
		this.cluster.checker().sent(message);
		SimulatedReplica receiver = this.cluster.find(memberId);
		this.cluster.packets()
			.send(new Packet(this.memberId, memberId, message, PacketCounts.isRepeatable(message), (arrived) -> {
				if (receiver != null) {
					receiver.onMessage((PeerMessage) arrived);
				}
			}));
	}

	@Override
	public void ignored(PeerMessage message, String reason) {
		this.cluster.log().ignored(this.memberId, message, reason);
	}

	@Override
	public void exchangeWith(List<Member> members, Set<Integer> former) {
		this.process.setPeers(members);
	}

	@Override
	public void require(int protocol) {
		InvariantViolation.check(protocol <= Versions.NEWEST_PROTOCOL, "S17-ALL-CAN", "member %d requires protocol %d",
				this.memberId, protocol);
	}

	@Override
	public void listenTo(Member unknownPeer) {
		this.process.listenTo(unknownPeer);
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		this.cluster.witnessChecker().replied(this.cluster.replica(this.memberId), message);
		this.cluster.connections().reply(this.cluster.replica(this.memberId), origin, message);
	}

}
