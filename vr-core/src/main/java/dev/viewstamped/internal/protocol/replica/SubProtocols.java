package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.autopilot.Autopilot;
import dev.viewstamped.internal.protocol.replica.autopilot.Leaving;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.FetchingMembers;
import dev.viewstamped.internal.protocol.replica.checkpoint.StateServer;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.PrimaryLink;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.epoch.Epochs;
import dev.viewstamped.internal.protocol.replica.epoch.JoinRequests;
import dev.viewstamped.internal.protocol.replica.epoch.OperatorReplies;
import dev.viewstamped.internal.protocol.replica.epoch.OperatorRequests;
import dev.viewstamped.internal.protocol.replica.epoch.Readmission;
import dev.viewstamped.internal.protocol.replica.epoch.Reconfiguration;
import dev.viewstamped.internal.protocol.replica.epoch.StandbyLifecycle;
import dev.viewstamped.internal.protocol.replica.epoch.Upgrade;
import dev.viewstamped.internal.protocol.replica.normal.Backpressure;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import dev.viewstamped.internal.protocol.replica.normal.CommandSequencer;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.normal.PurgeEntries;
import dev.viewstamped.internal.protocol.replica.normal.WriteGate;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.read.ClientReads;
import dev.viewstamped.internal.protocol.replica.read.LeaseGrant;
import dev.viewstamped.internal.protocol.replica.read.ReadLease;
import dev.viewstamped.internal.protocol.replica.read.Reads;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.startup.Bootstrap;
import dev.viewstamped.internal.protocol.replica.startup.CrashRecovery;
import dev.viewstamped.internal.protocol.replica.startup.GroupFence;
import dev.viewstamped.internal.protocol.replica.startup.Restart;
import dev.viewstamped.internal.protocol.replica.startup.Restore;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecovery;
import dev.viewstamped.internal.protocol.replica.successor.SuccessorVoter;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;
import dev.viewstamped.internal.protocol.replica.transfer.TransferSources;
import dev.viewstamped.internal.protocol.replica.view.IneligiblePrimary;
import dev.viewstamped.internal.protocol.replica.view.LeadershipTransfer;
import dev.viewstamped.internal.protocol.replica.view.OutdatedPrimary;
import dev.viewstamped.internal.protocol.replica.view.SlowPrimary;
import dev.viewstamped.internal.protocol.replica.view.ViewChange;
import dev.viewstamped.internal.protocol.state.StateMachine;

/**
 * Composition root of a replica: creates and wires its sub-protocols, such as normal
 * operation, view change and recovery. It also passes on the events that concern several
 * of them, which are the {@link Transitions} and the applied entries.
 */
final class SubProtocols implements Transitions.Listener {

	private final ReplicaState state;

	final Transitions transitions;

	final FailureDetector failureDetector;

	final PrimaryLink primaryLink;

	final Releases releases;

	final ReplyRoutes routes;

	final LogApplier applier;

	final Checkpoints checkpoints;

	final StateTransfer stateTransfer;

	final StateServer stateServer;

	final NormalCase normalCase;

	final PurgeEntries purgeEntries;

	final WriteGate writeGate;

	final Backpressure backpressure;

	final CommandSequencer sequencer;

	final LeaseGrant grant;

	final Reads reads;

	final ViewChange viewChange;

	final OutdatedPrimary outdatedPrimary;

	final IneligiblePrimary ineligiblePrimary;

	final SlowPrimary slowPrimary;

	final Epochs epochs;

	final ClientRequests requests;

	final ClientReads clientReads;

	final ReconfigurationProgress reconfigurationProgress;

	final Reconfiguration reconfiguration;

	final Upgrade upgrade;

	final OperatorRequests operators;

	final JoinRequests joinRequests;

	final StandbyLifecycle standbyLifecycle;

	final Restart restart;

	final Restore restore;

	final Bootstrap bootstrap;

	final CrashRecovery recovery;

	final GroupFence fence;

	final Readmission readmission;

	final Leaving leaving;

	final Autopilot autopilot;

	final SuccessorVoter successorVoter;

	final ForcedRecovery forcedRecovery;

	SubProtocols(ReplicaState state, StateMachine stateMachine, BackgroundExecutor background) {
		this.state = state;
		this.transitions = new Transitions(state, this);
		this.failureDetector = new FailureDetector(state);
		this.primaryLink = new PrimaryLink(state);
		this.releases = new Releases(state, this.failureDetector);
		this.routes = new ReplyRoutes(state);
		this.applier = new LogApplier(state, stateMachine, this.routes, this::onApplied);
		FetchingMembers fetching = new FetchingMembers(state);
		this.checkpoints = new Checkpoints(state, stateMachine, background, this.applier, fetching);
		this.stateTransfer = new StateTransfer(state, this.checkpoints,
				new TransferSources(state, this.failureDetector), background.forShortWork(), this.transitions);
		this.stateServer = new StateServer(state, this.checkpoints, fetching, background.forQueries());
		this.normalCase = new NormalCase(state, this.stateTransfer, this.applier, this.checkpoints);
		this.purgeEntries = new PurgeEntries(state, this.applier, this.normalCase);
		this.writeGate = new WriteGate(state, this.applier, this.normalCase, this.checkpoints, this.failureDetector);
		this.backpressure = new Backpressure(state, this.applier, this.writeGate, this::isSequencerBlocked);
		this.sequencer = new CommandSequencer(state, stateMachine, this.applier, this.normalCase, this.releases,
				this.failureDetector, this.backpressure, background.forCommands());
		this.grant = new LeaseGrant(state);
		ReadLease lease = new ReadLease(state);
		this.reads = new Reads(state, this.applier, this.normalCase, lease, this.grant);
		this.viewChange = new ViewChange(state, this.transitions, this.failureDetector, this.normalCase,
				this.stateTransfer, this.reads, this.grant);
		this.epochs = new Epochs(state, this.transitions, this.failureDetector, this.stateTransfer, this.normalCase);
		LeadershipTransfer leadershipTransfer = new LeadershipTransfer(state, this.failureDetector, this.releases,
				this.normalCase, this.sequencer, this.viewChange);
		this.outdatedPrimary = new OutdatedPrimary(state, this.releases, leadershipTransfer);
		this.ineligiblePrimary = new IneligiblePrimary(state, this.failureDetector, leadershipTransfer);
		this.slowPrimary = new SlowPrimary(state, this.failureDetector, leadershipTransfer);
		this.requests = new ClientRequests(state, this.routes, this.applier, this.normalCase, this.sequencer,
				leadershipTransfer::isInProgress, this.backpressure, this.releases);
		this.clientReads = new ClientReads(state, this.applier, this.routes, this.requests, this.reads, this.releases,
				background);

		this.reconfigurationProgress = new ReconfigurationProgress(state, this);
		OperatorReplies replies = new OperatorReplies(this.routes, this.reconfigurationProgress::current);
		this.reconfiguration = new Reconfiguration(state, this.failureDetector, this.applier, this.normalCase,
				this.sequencer, this.reads, leadershipTransfer, replies);
		this.upgrade = new Upgrade(state, this.failureDetector, this.applier, this.normalCase, this.sequencer,
				this.requests, replies);
		this.readmission = new Readmission(state, this.failureDetector, this.normalCase, this.backpressure,
				this.reconfiguration);
		this.leaving = new Leaving(state, this.failureDetector);
		this.autopilot = new Autopilot(state, this.failureDetector, this.releases, this.normalCase,
				this.reconfiguration, this.leaving);
		this.operators = new OperatorRequests(state, this.requests, this.normalCase, this.reconfiguration,
				this.readmission, this.autopilot::proceed, this.upgrade, leadershipTransfer, replies);
		this.joinRequests = new JoinRequests(state, this.failureDetector, this.requests, this.applier, this.normalCase,
				this.backpressure, this.reconfiguration);
		this.standbyLifecycle = new StandbyLifecycle(state, this.transitions, this.failureDetector);
		this.restart = new Restart(state, this.checkpoints, this.applier, this.viewChange, this.epochs,
				this.transitions);
		this.restore = new Restore(state, stateMachine.layout(), background);
		this.bootstrap = new Bootstrap(state, this.transitions, this.checkpoints, this.restore);
		this.recovery = new CrashRecovery(state, this.transitions, this.stateTransfer);
		this.fence = new GroupFence(state, this.failureDetector);
		this.successorVoter = new SuccessorVoter(state, this.failureDetector, this.stateTransfer, this.epochs,
				this.bootstrap, this.recovery, background);
		this.forcedRecovery = new ForcedRecovery(state, this.failureDetector, this.checkpoints, this.epochs,
				this.successorVoter, this::isLagging, stateMachine, background);
	}

	private boolean isSequencerBlocked() {
		return this.sequencer.isBlocked();
	}

	private boolean isLagging() {
		return this.stateTransfer.isActive() || this.primaryLink.isBroken()
				|| (!this.state.isPrimary() && this.normalCase.ownLag() > 0);
	}

	/**
	 * Return why this replica does not acknowledge entries.
	 */
	Obstacle obstacle() {
		if (this.state.durability().condition() != null) {
			return Obstacle.DISK;
		}
		boolean warmingUp = this.state.hasAutopilot() && this.state.isStandby()
				&& (!this.applier.hasCaughtUp() || this.state.durability().awaitsFirstWrite());
		if (this.stateTransfer.report() != null || warmingUp) {
			return Obstacle.STATE_TRANSFER;
		}
		return this.primaryLink.isBroken() ? Obstacle.NO_PRIMARY : this.state.memory().obstacle();
	}

	private void onApplied(Entry entry) {
		if (entry.operation() == Operation.ADMIT || entry.operation() == Operation.RECONFIGURE
				|| entry.operation() == Operation.CHECK_EPOCH || entry.operation() == Operation.DISMISS) {
			if (this.state.hasAutopilot() && entry.opNumber() > this.applier.firstCommitNumber()) {
				this.autopilot.applied(entry);
			}
			if (entry.operation() == Operation.ADMIT || entry.operation() == Operation.DISMISS) {
				this.standbyLifecycle.applied(this.state.knownMembership().membership());
			}
			this.state.knownMembership().updatePeersIfChanged();
			this.epochs.applied(entry.operation());
			this.state.forgetDeparted();
		}
		this.checkpoints.onApplied(entry);
	}

	@Override
	public void onLeaveView() {
		this.stateTransfer.cancel();
		this.reads.leftView();
	}

	@Override
	public void onNewEpoch() {
		this.stateTransfer.forget();
	}

	@Override
	public void onEnterNormal() {
		// Reset what the sub-protocols remember of earlier views. Reset normalCase last,
		// because it may commit entries
		this.stateTransfer.forget();
		this.state.knownMembership().updatePeersIfChanged();
		this.bootstrap.becameNormal();
		this.applier.becameNormal();
		this.sequencer.enteredView();
		this.reads.enteredView(this.bootstrap.initialVersions());
		this.normalCase.enteredView();
		// The next two calls may hold back requests or append a log entry. They must
		// follow the resets above, which would undo that work
		this.upgrade.enteredView(this.bootstrap.initialVersions());
		this.epochs.enteredView();
		// Announce the view last, so that STARTVIEW includes any entry appended above
		this.viewChange.becameNormal();
		if (!this.viewChange.passOwnView()) {
			this.ineligiblePrimary.proceed();
			this.routes.announcePrimary();
		}
	}

	@Override
	public void onNewIncarnation(int memberId) {
		this.state.peer(memberId).forgetAcknowledged();
		this.viewChange.onNewIncarnation(memberId);
		this.recovery.onNewIncarnation();
	}

	@Override
	public void onSuperseded(CrashVector known) {
		if (this.state.status() == Status.RECOVERING) {
			this.recovery.takeIncarnationAfter(known);
		}
		else if (this.state.isStandby()) {
			this.state.knownMembership().markDropped();
		}
		else {
			this.state.stop(new Condition.Superseded(this.state.self()));
		}
	}

}
