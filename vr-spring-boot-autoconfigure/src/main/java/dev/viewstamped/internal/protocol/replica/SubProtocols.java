package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.FetchingMembers;
import dev.viewstamped.internal.protocol.replica.checkpoint.StateServer;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.epoch.EpochGate;
import dev.viewstamped.internal.protocol.replica.epoch.Epochs;
import dev.viewstamped.internal.protocol.replica.epoch.JoinRequests;
import dev.viewstamped.internal.protocol.replica.epoch.OperatorReplies;
import dev.viewstamped.internal.protocol.replica.epoch.OperatorRequests;
import dev.viewstamped.internal.protocol.replica.epoch.PeerUpdates;
import dev.viewstamped.internal.protocol.replica.epoch.Reconfiguration;
import dev.viewstamped.internal.protocol.replica.epoch.StandbyLifecycle;
import dev.viewstamped.internal.protocol.replica.epoch.Upgrade;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import dev.viewstamped.internal.protocol.replica.normal.CommandSequencer;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.read.ClientReads;
import dev.viewstamped.internal.protocol.replica.read.LeaseGrant;
import dev.viewstamped.internal.protocol.replica.read.ReadLease;
import dev.viewstamped.internal.protocol.replica.read.Reads;
import dev.viewstamped.internal.protocol.replica.startup.Bootstrap;
import dev.viewstamped.internal.protocol.replica.startup.CrashRecovery;
import dev.viewstamped.internal.protocol.replica.startup.GroupFence;
import dev.viewstamped.internal.protocol.replica.startup.Restart;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;
import dev.viewstamped.internal.protocol.replica.transfer.TransferSources;
import dev.viewstamped.internal.protocol.replica.view.LeadershipTransfer;
import dev.viewstamped.internal.protocol.replica.view.UpgradeSuccession;
import dev.viewstamped.internal.protocol.replica.view.ViewChange;
import dev.viewstamped.internal.protocol.state.StateMachine;

/**
 * Composition root of a replica: creates and wires its sub-protocols, such as normal
 * operation, view change and recovery. What happens in one of them and concerns several
 * others, an executed entry or a view that begins, is passed on here.
 */
final class SubProtocols {

	private final ReplicaState state;

	final FailureDetector liveness;

	final Releases releases;

	final ReplyRoutes routes;

	final LogApplier execution;

	final Checkpoints checkpoints;

	final StateTransfer stateTransfer;

	final StateServer stateServer;

	final NormalCase normalCase;

	final CommandSequencer admission;

	final Reads reads;

	final ViewChange viewChange;

	final UpgradeSuccession succession;

	final PeerUpdates peers;

	final Epochs epochs;

	final ClientRequests requests;

	final ClientReads clientReads;

	final ReconfigurationProgress changeReport;

	final Reconfiguration reconfiguration;

	final Upgrade upgrade;

	final OperatorRequests operators;

	final JoinRequests joining;

	final StandbyLifecycle following;

	final Restart restart;

	final Bootstrap genesis;

	final CrashRecovery recovery;

	final GroupFence fence;

	final EpochGate gate;

	SubProtocols(ReplicaState state, StateMachine stateMachine, BackgroundExecutor background) {
		this.state = state;
		this.liveness = new FailureDetector(state);
		this.releases = new Releases(state, this.liveness);
		this.routes = new ReplyRoutes(state);
		this.execution = new LogApplier(state, stateMachine, this.routes, this::executed);
		FetchingMembers fetching = new FetchingMembers(state);
		this.checkpoints = new Checkpoints(state, stateMachine, background, this.execution, fetching);
		this.stateTransfer = new StateTransfer(state, this.checkpoints, new TransferSources(state, this.liveness),
				background.forShortWork(), this::becameNormal);
		this.stateServer = new StateServer(state, this.checkpoints, fetching);
		this.normalCase = new NormalCase(state, this.stateTransfer, this.execution);
		this.admission = new CommandSequencer(state, stateMachine, this.execution, this.normalCase, this.releases,
				this.liveness, background.forCommands());
		LeaseGrant grant = new LeaseGrant(state);
		ReadLease lease = new ReadLease(state);
		this.reads = new Reads(state, this.execution, this.normalCase, lease, grant);
		this.viewChange = new ViewChange(state, this.liveness, this.normalCase, this.stateTransfer, this.reads, grant);
		this.peers = new PeerUpdates(state, this.liveness);
		this.epochs = new Epochs(state, this.liveness, this.stateTransfer, this.normalCase, this.reads,
				this::becameNormal, this.peers::changed);
		LeadershipTransfer handOver = new LeadershipTransfer(state, this.liveness, this.releases, this.normalCase,
				this.admission, this.viewChange);
		this.succession = new UpgradeSuccession(state, this.releases, handOver);
		this.requests = new ClientRequests(state, this.routes, this.execution, this.normalCase, this.admission,
				handOver::isUnderWay, this.checkpoints, this.releases);
		this.clientReads = new ClientReads(state, this.execution, this.routes, this.requests, this.reads, this.releases,
				background.forQueries());

		this.changeReport = new ReconfigurationProgress(state, this);
		OperatorReplies replies = new OperatorReplies(this.routes, this.changeReport::current);
		this.reconfiguration = new Reconfiguration(state, this.liveness, this.execution, this.normalCase,
				this.admission, this.reads, handOver, replies);
		this.upgrade = new Upgrade(state, this.liveness, this.execution, this.normalCase, this.admission, this.requests,
				replies);
		this.operators = new OperatorRequests(state, this.requests, this.normalCase, this.reconfiguration, this.upgrade,
				handOver, replies);
		this.joining = new JoinRequests(state, this.liveness, this.requests, this.execution, this.normalCase,
				this.admission, this.reconfiguration);
		this.following = new StandbyLifecycle(state, this.liveness);
		this.restart = new Restart(state, this.checkpoints, this.execution, this.viewChange, this.epochs,
				this::becameNormal);
		this.genesis = new Bootstrap(state, this::becameNormal);
		this.recovery = new CrashRecovery(state, this.stateTransfer);
		this.fence = new GroupFence(state, this.liveness);
		this.gate = new EpochGate(state, this.liveness, this.epochs, this.viewChange);
	}

	private void executed(Entry entry) {
		if (entry.operation() == Operation.ADMIT || entry.operation() == Operation.RECONFIGURE
				|| entry.operation() == Operation.CHECK_EPOCH) {
			if (entry.operation() == Operation.ADMIT) {
				this.following.executed(this.state.participants().membership());
			}
			this.peers.notice();
			this.epochs.executed(entry.operation());
		}
		this.checkpoints.executed(entry);
	}

	private void becameNormal() {
		this.peers.notice();
		this.execution.becameNormal();
		this.admission.enteredView();
		this.normalCase.enteredView();
		this.upgrade.enteredView(this.genesis.foundingVersions());
		this.epochs.enteredView();
		this.viewChange.enteredNormally();
		this.routes.announcePrimary();
	}

}
