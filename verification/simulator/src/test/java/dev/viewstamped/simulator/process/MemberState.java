package dev.viewstamped.simulator.process;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals.NextEpoch;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.simulator.check.GroupEpochs;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the group can rely on a member, that is, whether its process or its disk
 * still has the state that the member acknowledged.
 */
public final class MemberState {

	private final SimulatedReplica replica;

	private final Cluster cluster;

	private final @Nullable SimulatedMachine machine;

	private boolean normalOnce;

	/** The latest epoch in which this incarnation was in normal status. */
	private long normalEpoch;

	private boolean needsRecovery;

	/** Whether a reconfiguration was pending when this incarnation recovered. */
	private boolean recoveredInChange;

	MemberState(SimulatedReplica replica, Cluster cluster, @Nullable SimulatedMachine machine) {
		this.replica = replica;
		this.cluster = cluster;
		this.machine = machine;
	}

	/**
	 * Record that a new incarnation started.
	 */
	void onStart() {
		this.normalOnce = false;
		this.normalEpoch = -1;
	}

	/**
	 * Set whether the new incarnation has to recover the member's previous state.
	 */
	void setNeedsRecovery(boolean needsRecovery) {
		this.needsRecovery = needsRecovery;
	}

	/**
	 * Record that the replica is in normal status.
	 * @return whether this is the first time for this incarnation
	 */
	public boolean becomesNormal(long epoch) {
		boolean first = !this.normalOnce;
		if (first) {
			this.recoveredInChange = this.needsRecovery && this.cluster.groups().isRequested();
		}
		this.normalEpoch = epoch;
		this.normalOnce = true;
		return first;
	}

	/**
	 * Return whether this member has lost its state and not yet recovered it.
	 */
	public boolean isDown() {
		boolean up = this.replica.isUp();
		if (this.machine != null) {
			return (!this.machine.hasState() && (this.replica.incarnation() > 1 || !up)) || isUnlisted();
		}
		return !up || (this.needsRecovery && !this.normalOnce) || isUnlisted() || isTooOld();
	}

	/**
	 * Return whether the process runs an outdated release and must be replaced, which
	 * loses its in-memory state.
	 */
	private boolean isTooOld() {
		return !this.cluster.releases().isCompatible(this.replica.memberId());
	}

	/**
	 * Return whether the latest epoch started with a different incarnation of this
	 * member, so that this one has to start over. A pending reconfiguration counts too,
	 * but only if the member reports that it is not available, because an operator could
	 * not know otherwise.
	 */
	private boolean isUnlisted() {
		int memberId = this.replica.memberId();
		GroupEpochs epochs = this.cluster.epochs();
		Long listed = epochs.listedIncarnation(epochs.latest(), memberId);
		ReplicaInternals inside = this.cluster.checker().inside(memberId);
		return inside != null
				&& ((listed != null && this.normalEpoch < epochs.latest() && inside.incarnation() != listed)
						|| (isUnlistedByLastEntry(inside) && !this.replica.cachedReport().available()));
	}

	private boolean isUnlistedByLastEntry(ReplicaInternals inside) {
		Entry last = (inside.opNumber() > inside.baseOpNumber()) ? inside.entry(inside.opNumber()) : null;
		if (last == null || last.operation() != Operation.RECONFIGURE || last.epoch() != inside.epoch()) {
			return false;
		}
		NextEpoch next = ReplicaInternals.nextEpoch(last);
		int index = next.configuration()
			.members()
			.stream()
			.map(Member::memberId)
			.toList()
			.indexOf(this.replica.memberId());
		return index >= 0 && next.incarnations().get(index) != inside.incarnation();
	}

	/**
	 * Return whether the member's state survives a crash.
	 */
	public boolean isOnDisk() {
		return this.machine != null && this.machine.hasState();
	}

	/**
	 * Return whether the disk holds the incarnation that the group expects.
	 * @param found the location of the group
	 */
	boolean isOfIncarnationIn(GroupLocation found) {
		PersistentState persistentState = persistentState();
		return persistentState != null && persistentState.isOfIncarnationIn(found, this.replica.memberId());
	}

	private @Nullable PersistentState persistentState() {
		return (this.machine != null && this.machine.hasState()) ? this.machine.contents().persistentState() : null;
	}

	/**
	 * Return whether a disk failure was injected into this process, which may not have
	 * noticed it yet.
	 */
	public boolean isDiskFailing() {
		return this.machine != null && this.machine.isFailing();
	}

	/**
	 * Return whether the group can rely on the state of this process.
	 */
	public boolean isReliable() {
		boolean maybeNotListedNext = this.recoveredInChange && this.cluster.groups().isRequested();
		if (isUnlisted() || maybeNotListedNext) {
			return false;
		}
		return (this.machine != null) ? this.machine.hasState() : this.replica.isUp() && !isTooOld()
				&& (this.normalOnce || (!this.replica.isInitialMember() && !isDown()));
	}

}
