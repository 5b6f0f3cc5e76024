package dev.viewstamped.simulator.network;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.simulator.network.ClientConnections.ClientEndpoint;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * The addresses that a process outside the group talks to, and its connections to them.
 */
public final class Targets {

	private final Cluster cluster;

	private final ClientEndpoint endpoint;

	private final List<Target> targets = new ArrayList<>();

	/** The number of initial targets, which are retained regardless of membership. */
	private final int initialCount;

	/**
	 * Create targets for the given addresses.
	 * @param cluster the cluster
	 * @param endpoint the local end of the connections
	 * @param addresses the addresses
	 */
	public Targets(Cluster cluster, ClientEndpoint endpoint, List<String> addresses) {
		this.cluster = cluster;
		this.endpoint = endpoint;
		addresses.forEach((address) -> this.targets.add(new Target(address)));
		this.initialCount = addresses.size();
	}

	public int count() {
		return this.targets.size();
	}

	public boolean isConnected(int target) {
		return target < this.targets.size() && this.cluster.connections().isOpen(this.targets.get(target).origin);
	}

	public int memberId(int target) {
		return this.targets.get(target).memberId;
	}

	public void send(int target, ClientMessage message) {
		this.cluster.connections().send(this.targets.get(target).origin, message);
	}

	/**
	 * Return the index of the target at a replica's address.
	 * @return the index, or -1 if there is no such target
	 */
	public int indexOf(SimulatedReplica replica) {
		for (int i = 0; i < this.targets.size(); i++) {
			if (this.targets.get(i).address.equals(replica.address())) {
				return i;
			}
		}
		return -1;
	}

	/**
	 * Add targets for the given members, replacing those that were added for earlier
	 * members.
	 */
	public void follow(List<Member> members) {
		List<String> wanted = new ArrayList<>(members.stream().map(Member::address).toList());
		this.targets.forEach((target) -> wanted.remove(target.address));
		for (int i = this.initialCount; i < this.targets.size(); i++) {
			String address = this.targets.get(i).address;
			if (members.stream().noneMatch((member) -> member.address().equals(address))) {
				disconnect(i);
				this.targets.set(i, new Target(wanted.isEmpty() ? "" : wanted.remove(0)));
			}
		}
		wanted.forEach((address) -> this.targets.add(new Target(address)));
	}

	/**
	 * Connect to all targets that are running.
	 */
	public void connect() {
		if (new Directory(this.cluster).isNeeded(this.targets.stream().map((target) -> target.address).toList())) {
			follow(this.cluster.members().stream().map((one) -> new Member(one.memberId(), one.address())).toList());
		}
		for (int i = 0; i < this.targets.size(); i++) {
			Target target = this.targets.get(i);
			SimulatedReplica replica = isConnected(i) ? null : this.cluster.at(target.address);
			if (replica != null && !replica.isPaused()) {
				target.origin = this.cluster.connections().open(this.endpoint, replica);
				target.memberId = replica.memberId();
			}
		}
	}

	public void disconnect(int target) {
		if (target < this.targets.size()) {
			this.cluster.connections().close(this.targets.get(target).origin);
		}
	}

	public void disconnect() {
		for (int i = 0; i < this.targets.size(); i++) {
			disconnect(i);
		}
	}

	@Override
	public String toString() {
		return this.targets.stream().map((target) -> target.address).toList().toString();
	}

	private static final class Target {

		private final String address;

		private long origin;

		private int memberId = -1;

		private Target(String address) {
			this.address = address;
		}

	}

}
