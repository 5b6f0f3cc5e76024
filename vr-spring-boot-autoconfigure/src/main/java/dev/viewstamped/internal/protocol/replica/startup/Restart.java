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
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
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

	private final LogApplier execution;

	private final ViewChange viewChange;

	private final Epochs epochs;

	private final Transitions transitions;

	public Restart(ReplicaState state, Checkpoints checkpoints, LogApplier execution, ViewChange viewChange,
			Epochs epochs, Transitions transitions) {
		this.state = state;
		this.checkpoints = checkpoints;
		this.execution = execution;
		this.viewChange = viewChange;
		this.epochs = epochs;
		this.transitions = transitions;
	}

	public void resume(StoredState stored) {
		PersistentState promises = stored.promises();
		// For any other epoch, the disk takes precedence over the settings
		if (promises.configuration().epoch() == this.state.epoch()
				&& !memberIds(promises.configuration()).equals(memberIds(this.state.configuration()))) {
			this.state.stop(new Condition.OtherMembers(memberIds(promises.configuration()),
					memberIds(this.state.configuration())));
			return;
		}
		this.transitions.resume(promises);
		Checkpoint checkpoint = stored.checkpoint();
		if (checkpoint != null) {
			this.checkpoints.install(checkpoint);
		}
		if (this.state.status() == Status.STOPPED) {
			return;
		}
		stored.entries().forEach(this.state.log()::append);
		this.state.commit(promises.commitNumber());
		this.state.durability().resumed(promises);
		// The located group may be in a later epoch than the disk
		Membership executed = this.execution.executedMembership();
		this.state.participants().executed(executed);
		if (executed.epoch() > this.state.epoch()) {
			// The epoch started with another incarnation of this member, so it was never
			// persisted
			this.execution.becameNormal();
			this.epochs.executed(Operation.RECONFIGURE);
			return;
		}
		Membership begin = beginOfEpoch(executed);
		this.state.participants().begin(begin);
		if (this.state.epoch() > 0) {
			// All entries of the previous epoch are committed
			this.state.commit(begin.epochStart().opNumber());
			if (this.state.participants().isReplaced(this.state.self())) {
				this.execution.becameNormal();
				this.transitions.leaveEpoch(null);
				return;
			}
		}
		if (promises.lastNormalView() < promises.view()) {
			this.execution.becameNormal();
			this.viewChange.resume();
		}
		else if (this.state.primary() == this.state.self()) {
			this.execution.becameNormal();
			this.viewChange.leaveOwnView();
		}
		else {
			this.transitions.becomeNormal(promises.view(), () -> {
				// The disk already has this view and its log
			});
		}
	}

	/**
	 * Return the membership at the start of the current epoch. It comes from the
	 * checkpoint, or else from the reconfiguration that follows the checkpoint in the
	 * log. An epoch is never persisted without the log up to its start.
	 */
	private Membership beginOfEpoch(Membership executed) {
		Membership membership = executed;
		for (long op = this.execution.executedNumber() + 1; op <= this.state.log().opNumber()
				&& membership.epoch() < this.state.epoch(); op++) {
			membership = LogApplier.membershipAfter(membership, this.state.log().get(op));
		}
		return membership;
	}

	private static List<Integer> memberIds(Configuration configuration) {
		return configuration.members().stream().map(Member::memberId).toList();
	}

}
