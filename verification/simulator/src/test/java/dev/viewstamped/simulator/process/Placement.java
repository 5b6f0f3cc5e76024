package dev.viewstamped.simulator.process;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.simulator.check.Progress;
import org.jspecify.annotations.Nullable;

/**
 * The address of a member, and the group location that its processes are configured with.
 * Also simulates how the runtime reacts when the group has moved to an epoch that
 * excludes the current incarnation.
 */
public final class Placement {

	private final SimulatedReplica replica;

	private final String address;

	private final Cluster cluster;

	private boolean mayBootstrap = true;

	private @Nullable GroupLocation location;

	Placement(SimulatedReplica replica, String address, Cluster cluster) {
		this.replica = replica;
		this.address = address;
		this.cluster = cluster;
	}

	/**
	 * Return the options for a process that starts with the initial configuration, or
	 * with the group location that an earlier process started with. Only the member's
	 * very first process can be sure that it has not missed a bootstrap.
	 */
	ReplicaOptions options(UUID processId) {
		int memberId = this.replica.memberId();
		GroupLocation known = isInitialMember() ? null : this.location;
		this.location = known;
		ReplicaOptions first = this.cluster.options()
			.replicaOptions(isInitialMember() ? memberId : 0, processId, this.cluster::address, this.mayBootstrap)
			.withBootstrapDelay(
					(this.replica.incarnation() > 0) ? 3 * this.cluster.options().viewChangeTimeoutNanos() / 4 : 0);
		if (this.cluster.options().restores()) {
			first = first.withBackup(this.cluster.backup().source(memberId));
		}
		return (known != null) ? first.inGroup(known, memberId, processId) : first;
	}

	/**
	 * Return the options for an incarnation that has located the group.
	 * @param found the location of the group
	 * @param processId the process ID
	 */
	ReplicaOptions options(GroupLocation found, UUID processId) {
		this.location = found;
		return this.cluster.options()
			.replicaOptions(0, processId, this.cluster::address, false)
			.inGroup(found, this.replica.memberId(), processId);
	}

	void forbidBootstrap() {
		this.mayBootstrap = false;
	}

	boolean isInitialMember() {
		return this.replica.memberId() < this.cluster.options().replicas();
	}

	String address() {
		return isInitialMember() ? this.cluster.address(this.replica.memberId()) : this.address;
	}

	/**
	 * Stop an incarnation that cannot take part in the group's latest epoch. Start a new
	 * one if its address is still in the group.
	 * @param found the location of the group
	 */
	public void follow(GroupLocation found) {
		this.cluster.log()
			.note("member " + this.replica.memberId() + " finds the group in epoch " + found.membership().epoch());
		this.cluster.progress().count(Progress.Kind.RELOCATED, 1);
		this.replica.leave();
		int id = idAt(found.membership());
		if (id == this.replica.memberId()) {
			this.replica.startIn(found, this.replica.newProcessId());
			this.cluster.processes().started(this.replica);
			return;
		}
		this.replica.setGone();
		if (id >= 0 || !isInitialMember()) {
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
