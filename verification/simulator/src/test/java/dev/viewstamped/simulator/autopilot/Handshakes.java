package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;

/**
 * Which instances can connect to each other, by the rules of the transport's handshake.
 */
record Handshakes(Fleet fleet) {

	/**
	 * Return the instance that gets a replica's messages for an ID. It has connected to
	 * the sender's address, and if several claim the ID, it is the one at the expected
	 * address.
	 */
	@Nullable Instance receiver(Instance from, int memberId) {
		Instance found = null;
		for (Instance other : this.fleet.everyone()) {
			if (other.memberId() == memberId && accepts(from, other) && acceptsGroup(from, other)
					&& acceptsAddress(from, other) && from.address().equals(other.process().peer(from.memberId()))
					&& (found == null || other.address().equals(from.process().peer(memberId)))) {
				found = other;
			}
		}
		return found;
	}

	/**
	 * Return the instance at an address, if a handshake with it succeeds.
	 */
	@Nullable Instance connect(Instance from, String address) {
		Instance other = reach(from, address);
		return (other != null && accepts(from, other)) ? other : null;
	}

	private static boolean accepts(Instance one, Instance other) {
		return one.isBehindProxy() == other.isBehindProxy()
				&& !Probe.differ(one.prober().discovery().installation(), other.prober().discovery().installation());
	}

	/** In every other run, the connections of a group outlast its forced recovery. */
	private boolean acceptsGroup(Instance one, Instance other) {
		return !this.fleet.options().durable() || !Header.differ(one.groupId(), other.groupId())
				|| (this.fleet.options().seed() % 2 == 0 && (succeeds(one, other) || succeeds(other, one)));
	}

	private static boolean succeeds(Instance one, Instance other) {
		return one.replica().inside().membership().ancestry().predecessors().contains(other.groupId());
	}

	private boolean acceptsAddress(Instance sender, Instance receiver) {
		String known = sender.process().peer(receiver.memberId());
		return !this.fleet.options().durable() || known == null || known.equals(receiver.address());
	}

	/**
	 * Return the instance at an address, if a connection to it is possible.
	 */
	@Nullable Instance reach(Instance from, String address) {
		for (Instance other : this.fleet.everyone()) {
			if (other.address().equals(address) && !this.fleet.packets().isBlocked(from.host(), other.host())
					&& !this.fleet.packets().isBlocked(other.host(), from.host())) {
				return other;
			}
		}
		return null;
	}

	void reportUnknownPeers() {
		for (Instance from : this.fleet.everyone()) {
			for (int memberId : List.copyOf(from.process().peers())) {
				Instance to = connect(from, Objects.requireNonNull(from.process().peer(memberId)));
				if (from.memberId() < 0 || to == null || to.memberId() != memberId || !acceptsGroup(from, to)) {
					continue;
				}
				if (this.fleet.options().durable() && !from.groupId().equals(Header.NO_GROUP)
						&& !from.address().equals(to.process().peer(from.memberId()))) {
					Member peer = new Member(from.memberId(), from.address());
					to.replica().input((it) -> it.onAddress(peer));
				}
				if (to.process().peer(from.memberId()) == null) {
					this.fleet.events()
						.after(0, () -> to.process()
							.input((it) -> it.onUnknownPeer(new Member(from.memberId(), from.address()))));
				}
			}
		}
		this.fleet.events().after(this.fleet.options().durable() ? SECOND / 2 : 2 * SECOND, this::reportUnknownPeers);
	}

	/**
	 * Return whether no instance looks for a replica at an address that it has left.
	 */
	boolean isFoundByAll(Instance instance) {
		return this.fleet.instances().stream().allMatch((other) -> acceptsAddress(other, instance));
	}

}
