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
 * Restart of a durable replica from what its disk holds. The paper's remark that a
 * replica which keeps its state on disk need not recover (§4.3) holds only if the disk
 * has all that messages have promised, the views among it. Then a restart is but a pause:
 * the life and its incarnation go on.
 * <p>
 * A replica whose last normal view is its view is a backup of it again, with what it had
 * of that view's log. One that was in a view change is in it again, and what it says in
 * it is the same as before: in a view change no log grows, and the log that it named was
 * durable before it was named. One that was primary leaves its view.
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
		// Of other epochs the disk knows better than the settings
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
		// Where the group was located, it may have been in a later epoch than the disk
		Membership executed = this.execution.executedMembership();
		this.state.participants().executed(executed);
		if (executed.epoch() > this.state.epoch()) {
			// Of an epoch that began with another life of the member, nothing is promised
			this.execution.becameNormal();
			this.epochs.executed(Operation.RECONFIGURE);
			return;
		}
		Membership begin = beginOfEpoch(executed);
		this.state.participants().begin(begin);
		if (this.state.epoch() > 0) {
			// Of the epoch before, all is committed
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
	 * How the epoch in force began: what the checkpoint says, or else what the
	 * reconfiguration says that follows it in the log. A promise of an epoch is never
	 * written without the log up to its begin.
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
