package dev.viewstamped.internal.protocol.replica;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.Ending;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import dev.viewstamped.internal.protocol.replica.successor.RetainedState;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Replica}'s interface that continues a group after it has lost its
 * majority. Not in the paper, and not needed to understand the rest of the replica.
 */
public final class ForcedRecoveryControl {

	private final Replica replica;

	private final ReplicaState state;

	private final SubProtocols protocols;

	ForcedRecoveryControl(Replica replica, ReplicaState state, SubProtocols protocols) {
		this.replica = replica;
		this.state = state;
		this.protocols = protocols;
	}

	/**
	 * Start a forced recovery: continue as a new group with this replica's state and log,
	 * because the majority is lost. The recovery is durable only once the new group has
	 * committed its first entry.
	 * @param gone the members that an operator has confirmed to be gone, so that they
	 * need not respond
	 * @param requester receives the outcome on the event loop, within about two
	 * view-change timeouts plus the time to build the state
	 */
	public void request(Set<Integer> gone, Consumer<ForcedRecoveryOutcome> requester) {
		if (!this.replica.isRunning()) {
			requester.accept(new ForcedRecoveryOutcome.Refused(ForcedRecoveryOutcome.Reason.NOT_RUNNING));
		}
		else {
			this.state.readClock();
			this.protocols.forcedRecovery.request(gone, requester);
		}
	}

	/**
	 * Return the replicas whose consent an automatic forced recovery asks for. The list
	 * is empty if this replica is not attempting such a recovery, except that a replica
	 * between two epochs keeps it from one attempt to the next.
	 */
	public List<Member> voters() {
		return this.protocols.forcedRecovery.voters();
	}

	/**
	 * Return whether this replica may serve again without an operator, even if it lacks
	 * commands.
	 */
	public boolean mayLoseCommands() {
		return this.protocols.forcedRecovery.mayLoseCommands();
	}

	/**
	 * Handle discovery's findings, which hold until the next call.
	 * @param gone the replicas that have no state any more, and cannot consent to a
	 * forced recovery
	 * @param ahead the replicas with a more recent log that this replica does not know
	 */
	public void onDiscovered(Set<Integer> gone, List<Member> ahead) {
		this.protocols.forcedRecovery.onDiscovered(gone, ahead);
	}

	/**
	 * Capture the state and the log of this incarnation, which is about to end.
	 * @return the state, or {@code null} if the replica has none that can be trusted
	 */
	public @Nullable Retained retain() {
		RetainedState copy = this.replica.hasIntactState() ? this.protocols.forcedRecovery.retain() : null;
		return (copy != null) ? new Retained(copy) : null;
	}

	/**
	 * Start the replica, in place of {@link Replica#start()}, with the only task of
	 * building a new group from the state that an earlier incarnation retained.
	 * @param automatic whether the recovery starts without an operator's request
	 * @param requester receives the outcome
	 */
	public void startFrom(Retained retained, boolean automatic, Consumer<ForcedRecoveryOutcome> requester) {
		this.state.readClock();
		this.protocols.forcedRecovery.continueFrom(retained.state, automatic, requester);
	}

	/**
	 * Start the replica, in place of {@link Replica#start()}, as the only member of a new
	 * group. The storage must be that of the previous incarnation, still open. One atomic
	 * write replaces its contents, so a crash leaves the old group or the new one.
	 * @param successor the group that the previous incarnation
	 * {@linkplain Ending.Recovered built}
	 */
	public void startSuccessor(Successor successor) {
		this.state.readClock();
		this.state.clocks().learn(successor.followedNanos(), this.state.nowNanos());
		this.protocols.forcedRecovery.started(successor);
		this.protocols.transitions.join(successor.location().groupId(), 0, CrashVector.of());
		this.protocols.checkpoints.install(successor.checkpoint());
		if (this.state.status() != Status.STOPPED) {
			this.protocols.transitions.becomeNormal(0,
					() -> this.state.durability().install(successor.checkpoint(), List.of()));
		}
		this.replica.started();
	}

	/**
	 * The state of an ended incarnation, from which a later one can force a recovery.
	 */
	public static final class Retained {

		private final RetainedState state;

		private Retained(RetainedState state) {
			this.state = state;
		}

		/**
		 * Return the position of the retained log, for comparison with other logs.
		 */
		public Viewstamp position() {
			return this.state.position();
		}

		public boolean mayLoseCommands() {
			return this.state.mayLoseCommands();
		}

		public WholeLog log() {
			return new WholeLog(this.state.state());
		}

	}

}
