package dev.viewstamped.internal.protocol.replica.read;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.CommitAnnouncements;
import dev.viewstamped.internal.protocol.replica.port.LeaseTerm;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.replica.port.StateRead;
import dev.viewstamped.internal.protocol.state.StateReader;

import org.jspecify.annotations.Nullable;

/**
 * Fast path for reads in the replica's own process: publishes state snapshots that
 * callers query on their own threads. Stale and causal reads (§6.3.2), and at the primary
 * those on its lease (§6.3.1), take what is open: that neither wakes the loop nor waits
 * for it. The state is closed before anything more is committed and before the replica
 * leaves its view; so while it is open under a lease, nobody can have been told of
 * anything later, unless in a later view, which the lease rules out. For others the loop
 * finds a state first, as it does for queries of clients.
 */
public final class DirectReads {

	private final ReplicaState state;

	private final LogApplier execution;

	private final CommitAnnouncements announcements;

	private final ReadLease lease;

	private final Reads reads;

	public DirectReads(ReplicaState state, LogApplier execution, CommitAnnouncements announcements, ReadLease lease,
			Reads reads) {
		this.state = state;
		this.execution = execution;
		this.announcements = announcements;
		this.lease = lease;
		this.reads = reads;
	}

	/**
	 * Find a state for somebody who is to see all that was acknowledged before.
	 */
	public void on(StateRead read) {
		this.reads.on(new Caller(read));
	}

	/**
	 * Open the state if somebody wants that, and say which lease it is open under.
	 */
	public void flush() {
		ReadableState open = this.state.published().get();
		if (open != null && open.lease() != lease(open.opNumber())) {
			this.state.published().open(open(open.reader()));
		}
		else if (this.state.published().isWanted() && isPresent()) {
			look();
		}
	}

	/**
	 * The state as it is now. It stays open if nothing more is committed.
	 * @return {@code null} if there is none for callers, or that stopped the replica
	 */
	private @Nullable ReadableState look() {
		ReadableState open = this.state.published().get();
		if (open != null) {
			return open;
		}
		StateReader reader = this.execution.reader();
		if (reader == null) {
			return null;
		}
		open = open(reader);
		if (isPresent()) {
			this.state.published().open(open);
		}
		return open;
	}

	private ReadableState open(StateReader reader) {
		long opNumber = this.execution.executedNumber();
		return new ReadableState(this.state.groupId(), this.state.epoch(), this.state.view(), opNumber, lease(opNumber),
				reader);
	}

	/** On a lease, a state needs what was committed before the view began. */
	private @Nullable LeaseTerm lease(long opNumber) {
		return (opNumber >= this.announcements.inheritedNumber()) ? this.lease.term() : null;
	}

	private boolean isPresent() {
		return this.state.isNormal() && this.execution.hasCaughtUp()
				&& this.execution.executedNumber() == this.state.commitNumber();
	}

	/**
	 * Somebody who waits for a state.
	 */
	private final class Caller implements PendingRead {

		private final StateRead read;

		Caller(StateRead read) {
			this.read = read;
		}

		@Override
		public Consistency consistency() {
			return this.read.isOnLease() ? Consistency.LEASE : Consistency.LINEARIZABLE;
		}

		@Override
		public long afterOpNumber() {
			return 0;
		}

		@Override
		public boolean isPatient() {
			return false;
		}

		@Override
		public boolean isFrom(long origin) {
			return false;
		}

		/** It waits in this process. */
		@Override
		public void giveSign() {
		}

		@Override
		public void answer() {
			ReadableState open = look();
			if (open != null) {
				this.read.look(open);
			}
			else {
				this.read.turnedAway();
			}
		}

		@Override
		public void leaveToPrimary() {
			this.read.turnedAway();
		}

		@Override
		public void refuse(Reason reason) {
			this.read.turnedAway();
		}

	}

}
