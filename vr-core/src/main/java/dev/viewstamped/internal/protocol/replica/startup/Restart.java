package dev.viewstamped.internal.protocol.replica.startup;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.epoch.Epochs;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.view.ViewChange;
import dev.viewstamped.internal.protocol.state.Checkpoint;

/**
 * Restarts a durable replica from the state on its disk. The paper notes that a replica
 * with its state on disk need not recover (§4.3). That holds only if the disk has
 * everything that the replica's messages vouched for, including the view numbers. A
 * restart is then just a pause, and the same incarnation continues.
 * <p>
 * A replica whose last normal view is its current view resumes as a backup, with the part
 * of that view's log that it had. A replica that was in a view change resumes it and
 * sends the same messages as before. This works because a log does not grow during a view
 * change, and it was durable before the replica reported it. A replica that was the
 * primary leaves its view.
 */
public final class Restart {

	private final ReplicaState state;

	private final Checkpoints checkpoints;

	private final LogApplier applier;

	private final ViewChange viewChange;

	private final Epochs epochs;

	private final Transitions transitions;

	public Restart(ReplicaState state, Checkpoints checkpoints, LogApplier applier, ViewChange viewChange,
			Epochs epochs, Transitions transitions) {
		this.state = state;
		this.checkpoints = checkpoints;
		this.applier = applier;
		this.viewChange = viewChange;
		this.epochs = epochs;
		this.transitions = transitions;
	}

	public void resume(StoredState stored) {
		PersistentState persistentState = stored.persistentState();
		// The stored members must match the configured ones, unless they belong to a
		// different epoch, in which case the disk takes precedence
		if (persistentState.configuration().epoch() == this.state.epoch()
				&& !memberIds(persistentState.configuration()).equals(memberIds(this.state.configuration()))) {
			this.state.stop(new Condition.OtherMembers(memberIds(persistentState.configuration()),
					memberIds(this.state.configuration())));
			return;
		}
		this.transitions.resume(persistentState);
		Checkpoint checkpoint = stored.checkpoint();
		if (checkpoint != null) {
			this.checkpoints.install(checkpoint);
		}
		if (this.state.status() == Status.STOPPED) {
			return;
		}
		stored.drainEntriesTo(this.state.log()::append);
		this.state.commit(persistentState.commitNumber());
		this.state.durability().resumed(persistentState);
		// Use the stored membership, although the group may be in a later epoch by now
		Membership applied = this.applier.appliedMembership();
		this.state.knownMembership().applied(applied);
		if (applied.epoch() > this.state.epoch()) {
			// The checkpoint includes a reconfiguration whose epoch this replica has not
			// entered, so handle that reconfiguration as if it had just been applied
			this.applier.becameNormal();
			this.epochs.applied(Operation.RECONFIGURE);
			return;
		}
		Membership initial = membershipAtEpochStart(applied);
		this.state.knownMembership().epochStart(initial);
		if (this.state.epoch() > 0) {
			// All entries of the previous epoch are committed
			this.state.commit(initial.epochStart().opNumber());
			if (this.state.knownMembership().isReplaced(this.state.self())) {
				this.applier.becameNormal();
				this.transitions.leaveEpoch(null);
				return;
			}
		}
		if (persistentState.lastNormalView() < persistentState.view()) {
			this.applier.becameNormal();
			this.viewChange.resume();
		}
		else if (this.state.primary() == this.state.self()) {
			this.applier.becameNormal();
			this.viewChange.leaveOwnView();
		}
		else {
			this.transitions.becomeNormal(persistentState.view(), () -> {
				// Nothing to persist, because the view and its log came from the disk
			});
		}
	}

	/**
	 * Return the membership at the start of the current epoch. It comes from the
	 * checkpoint, or else from the reconfiguration that follows the checkpoint in the
	 * log. An epoch is never persisted without the log up to its start.
	 */
	private Membership membershipAtEpochStart(Membership applied) {
		Membership membership = applied;
		for (long op = this.applier.appliedNumber() + 1; op <= this.state.log().opNumber()
				&& membership.epoch() < this.state.epoch(); op++) {
			membership = LogApplier.membershipAfter(membership, this.state.log().get(op));
		}
		return membership;
	}

	private static List<Integer> memberIds(Configuration configuration) {
		return configuration.members().stream().map(Member::memberId).toList();
	}

}
