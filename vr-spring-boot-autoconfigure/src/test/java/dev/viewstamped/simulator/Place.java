package dev.viewstamped.simulator;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;

import org.jspecify.annotations.Nullable;

/**
 * The address of a member, and the group location that its processes are configured with.
 * Also simulates how the runtime reacts when the group has moved to an epoch that
 * excludes the current incarnation.
 */
final class Place {

	private final SimulatedReplica replica;

	private final String address;

	private final Cluster cluster;

	private boolean mayForm = true;

	private @Nullable GroupLocation location;

	Place(SimulatedReplica replica, String address, Cluster cluster) {
		this.replica = replica;
		this.address = address;
		this.cluster = cluster;
	}

	/**
	 * Return the options for a process that starts with the initial configuration, or
	 * with the group location that an earlier process started with. Only the member's
	 * very first process can be sure that it has not missed a bootstrap.
	 * @param boot the process ID
	 */
	ReplicaOptions options(UUID boot) {
		int memberId = this.replica.memberId();
		GroupLocation known = isFounder() ? null : this.location;
		this.location = known;
		ReplicaOptions first = this.cluster.options()
			.replicaOptions(isFounder() ? memberId : 0, boot, this.cluster::address, this.mayForm)
			.withFormationDelay(
					(this.replica.life() > 0) ? 3 * this.cluster.options().viewChangeTimeoutNanos() / 4 : 0);
		return (known != null) ? first.inGroup(known, memberId, boot) : first;
	}

	/**
	 * Return the options for an incarnation that has located the group.
	 * @param found the location of the group
	 * @param boot the process ID
	 */
	ReplicaOptions options(GroupLocation found, UUID boot) {
		this.location = found;
		return this.cluster.options()
			.replicaOptions(0, boot, this.cluster::address, false)
			.inGroup(found, this.replica.memberId(), boot);
	}

	void forbidForming() {
		this.mayForm = false;
	}

	boolean isFounder() {
		return this.replica.memberId() < this.cluster.options().replicas();
	}

	String address() {
		return isFounder() ? this.cluster.address(this.replica.memberId()) : this.address;
	}

	/**
	 * Stop an incarnation that cannot take part in the group's latest epoch. Start a new
	 * one if its address is still in the group.
	 * @param found the location of the group
	 */
	void follow(GroupLocation found) {
		this.cluster.log()
			.note("member " + this.replica.memberId() + " finds the group in epoch " + found.membership().epoch());
		this.cluster.progress().count(Progress.Kind.RELOCATED, 1);
		this.replica.leave();
		int id = idAt(found.membership());
		if (id == this.replica.memberId()) {
			this.replica.startIn(found, this.replica.newBoot());
			this.cluster.processes().started(this.replica);
			return;
		}
		this.replica.setGone();
		if (id >= 0 || !isFounder()) {
			this.cluster.join(this.address);
		}
	}

	private int idAt(Membership membership) {
		for (Member member : membership.configuration().members()) {
			if (member.address().equals(this.address)) {
				return member.memberId();
			}
		}
		return -1;
	}

}
