package dev.viewstamped.replica;

import dev.viewstamped.message.Entry;
import dev.viewstamped.message.Operation;
import dev.viewstamped.replica.boot.CrashRecovery;
import dev.viewstamped.replica.boot.Genesis;
import dev.viewstamped.replica.boot.GroupFence;
import dev.viewstamped.replica.boot.Restart;
import dev.viewstamped.replica.checkpoint.Checkpoints;
import dev.viewstamped.replica.checkpoint.FetchingMembers;
import dev.viewstamped.replica.checkpoint.StateServer;
import dev.viewstamped.replica.core.Execution;
import dev.viewstamped.replica.core.PeerLiveness;
import dev.viewstamped.replica.core.Releases;
import dev.viewstamped.replica.core.ReplicaState;
import dev.viewstamped.replica.core.Routes;
import dev.viewstamped.replica.epoch.EpochGate;
import dev.viewstamped.replica.epoch.Epochs;
import dev.viewstamped.replica.epoch.Following;
import dev.viewstamped.replica.epoch.Joining;
import dev.viewstamped.replica.epoch.OperatorReplies;
import dev.viewstamped.replica.epoch.Operators;
import dev.viewstamped.replica.epoch.PeerUpdates;
import dev.viewstamped.replica.epoch.Reconfiguration;
import dev.viewstamped.replica.epoch.Upgrade;
import dev.viewstamped.replica.normal.Admission;
import dev.viewstamped.replica.normal.NormalCase;
import dev.viewstamped.replica.normal.Requests;
import dev.viewstamped.replica.port.Background;
import dev.viewstamped.replica.read.ClientReads;
import dev.viewstamped.replica.read.DirectReads;
import dev.viewstamped.replica.read.Lease;
import dev.viewstamped.replica.read.LeaseGrant;
import dev.viewstamped.replica.read.Reads;
import dev.viewstamped.replica.transfer.StateTransfer;
import dev.viewstamped.replica.transfer.TransferSources;
import dev.viewstamped.replica.view.HandOver;
import dev.viewstamped.replica.view.Succession;
import dev.viewstamped.replica.view.ViewChange;
import dev.viewstamped.state.StateMachine;

/**
 * Composition root of a replica: creates and wires its sub-protocols, such as normal
 * operation, view change and recovery. What happens in one of them and concerns several
 * others, an executed entry or a view that begins, is passed on here.
 */
final class SubProtocols {

	private final ReplicaState state;

	final PeerLiveness liveness;

	final Releases releases;

	final Routes routes;

	final Execution execution;

	final Checkpoints checkpoints;

	final StateTransfer stateTransfer;

	final StateServer stateServer;

	final NormalCase normalCase;

	final Admission admission;

	final Reads reads;

	final ViewChange viewChange;

	final Succession succession;

	final PeerUpdates peers;

	final Epochs epochs;

	final Requests requests;

	final DirectReads directReads;

	final ClientReads clientReads;

	final ReconfigurationProgress changeReport;

	final Reconfiguration reconfiguration;

	final Upgrade upgrade;

	final Operators operators;

	final Joining joining;

	final Following following;

	final Restart restart;

	final Genesis genesis;

	final CrashRecovery recovery;

	final GroupFence fence;

	final EpochGate gate;

	SubProtocols(ReplicaState state, StateMachine stateMachine, Background background) {
		this.state = state;
		this.liveness = new PeerLiveness(state);
		this.releases = new Releases(state, this.liveness);
		this.routes = new Routes(state);
		this.execution = new Execution(state, stateMachine, this.routes, this::executed);
		FetchingMembers fetching = new FetchingMembers(state);
		this.checkpoints = new Checkpoints(state, stateMachine, background, this.execution, fetching);
		this.stateTransfer = new StateTransfer(state, this.checkpoints, new TransferSources(state, this.liveness),
				background.forShortWork(), this::becameNormal);
		this.stateServer = new StateServer(state, this.checkpoints, fetching);
		this.normalCase = new NormalCase(state, this.stateTransfer, this.execution);
		this.admission = new Admission(state, stateMachine, this.execution, this.normalCase, this.releases,
				this.liveness, background.forCommands());
		LeaseGrant grant = new LeaseGrant(state);
		Lease lease = new Lease(state);
		this.reads = new Reads(state, this.execution, this.normalCase, lease, grant);
		this.viewChange = new ViewChange(state, this.liveness, this.normalCase, this.stateTransfer, this.reads, grant);
		this.peers = new PeerUpdates(state, this.liveness);
		this.epochs = new Epochs(state, this.liveness, this.stateTransfer, this.normalCase, this.reads,
				this::becameNormal, this.peers::changed);
		HandOver handOver = new HandOver(state, this.liveness, this.releases, this.normalCase, this.admission,
				this.viewChange);
		this.succession = new Succession(state, this.releases, handOver);
		this.requests = new Requests(state, this.routes, this.execution, this.normalCase, this.admission,
				handOver::isUnderWay, this.checkpoints, this.releases);
		this.clientReads = new ClientReads(state, this.execution, this.routes, this.requests, this.reads, this.releases,
				background.forQueries());
		this.directReads = new DirectReads(state, this.execution, this.normalCase.announcements(), lease, this.reads);
		this.changeReport = new ReconfigurationProgress(state, this);
		OperatorReplies replies = new OperatorReplies(this.routes, this.changeReport::current);
		this.reconfiguration = new Reconfiguration(state, this.liveness, this.execution, this.normalCase,
				this.admission, this.reads, handOver, replies);
		this.upgrade = new Upgrade(state, this.liveness, this.execution, this.normalCase, this.admission, this.requests,
				replies);
		this.operators = new Operators(state, this.requests, this.normalCase, this.reconfiguration, this.upgrade,
				handOver, replies);
		this.joining = new Joining(state, this.liveness, this.requests, this.execution, this.normalCase, this.admission,
				this.reconfiguration);
		this.following = new Following(state, this.liveness);
		this.restart = new Restart(state, this.checkpoints, this.execution, this.viewChange, this.epochs,
				this::becameNormal);
		this.genesis = new Genesis(state, this::becameNormal);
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
