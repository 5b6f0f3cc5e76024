package dev.viewstamped.internal.protocol.replica;

import java.util.UUID;

import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage.Kind;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ViewGate;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Status;

/**
 * Dispatcher of incoming messages from other replicas: drops those from other groups or
 * stale incarnations, and hands the rest to their sub-protocols.
 */
final class Dispatch {

	private final ReplicaState state;

	private final SubProtocols protocols;

	private final ClientMessages clients;

	private final OutsideGroup outsideGroup;

	private final ViewGate views;

	Dispatch(ReplicaState state, SubProtocols protocols, ClientMessages clients) {
		this.state = state;
		this.protocols = protocols;
		this.clients = clients;
		this.outsideGroup = new OutsideGroup(state, protocols);
		this.views = new ViewGate(state);
	}

	void on(PeerMessage message) {
		Header header = message.header();
		if (header.from() == this.state.self()) {
			this.state.network().ignored(message, "it names this member as its sender");
		}
		else if (message.kind() == Kind.OUTSIDE_GROUP) {
			if (this.protocols.gate.admitsOutsider(header)) {
				this.outsideGroup.on(message);
			}
			else {
				this.state.network()
					.ignored(message, "it belongs to another epoch, or its sender is not a member of this epoch");
			}
		}
		else if (this.state.status() == Status.RECOVERING && !joinsFormedGroup(message)) {
			onRecovering(message);
		}
		else if (!header.groupId().equals(this.state.groupId())) {
			onForeign(message);
		}
		else if (isFromLivingMember(message) && this.protocols.gate.admits(message)) {
			onGroup(message);
		}
	}

	private void onForeign(PeerMessage message) {
		this.state.network().ignored(message, "it belongs to another group");
		if (this.state.isMember(message.header().from())) {
			this.protocols.fence.onForeign(message.header().from(), message.header().groupId());
		}
	}

	private boolean joinsFormedGroup(PeerMessage message) {
		boolean fromMemberWithState = this.state.isMember(message.header().from()) && !(message instanceof Recovery)
				&& message.kind() != Kind.QUESTION;
		return fromMemberWithState && this.protocols.genesis.joinIfPending(message.header().groupId());
	}

	/**
	 * A recovering replica takes part in nothing: it hears only the answers to its own
	 * questions.
	 */
	private void onRecovering(PeerMessage message) {
		// Whoever has consented to a new group still has to hear of one that exists
		if (!this.protocols.gate.admitsToRecovering(message)) {
			return;
		}
		if (this.protocols.genesis.isBound()) {
			this.state.network().ignored(message, "this replica has agreed to bootstrap a new group");
			return;
		}
		UUID group = message.header().groupId();
		if (message instanceof IncarnationResponse response) {
			this.protocols.liveness.heard(response.header().from());
			if (group.equals(this.state.groupId())) {
				learn(response.crashVector());
			}
			else {
				this.protocols.recovery.on(response);
			}
		}
		else if (!this.state.hasGroup() || !group.equals(this.state.groupId())) {
			this.state.network()
				.ignored(message, "this replica has no state and is not recovering from the sender's group");
		}
		else if (isFromLivingMember(message)) {
			onAnswer(message);
		}
	}

	private void onAnswer(PeerMessage message) {
		if (message instanceof RecoveryResponse response) {
			if (learn(response.crashVector())) {
				this.protocols.liveness.heard(response.header().from());
				this.protocols.recovery.on(response);
			}
		}
		else if (message instanceof NewCheckpoint newCheckpoint) {
			this.protocols.stateTransfer.checkpoint().on(newCheckpoint);
		}
		else if (message instanceof NewPages newPages) {
			this.protocols.liveness.heard(newPages.header().from());
			this.protocols.stateTransfer.checkpoint().on(newPages);
		}
		else if (message instanceof NewState newState) {
			this.protocols.stateTransfer.on(newState);
		}
		else {
			this.state.network().ignored(message, "this replica is recovering");
		}
	}

	private void onGroup(PeerMessage message) {
		if (message instanceof Recovery request) {
			onRecovery(request);
		}
		// Also members that have no state ask, and so they count as heard by no one
		else if (message instanceof GetState getState) {
			this.protocols.stateServer.on(getState);
		}
		else if (message instanceof GetPages getPages) {
			this.protocols.stateServer.on(getPages);
		}
		else {
			this.protocols.liveness.heard(message.header().from());
			this.protocols.reads.heard(message.header());
			onHeard(message);
		}
	}

	private void onHeard(PeerMessage message) {
		if (message instanceof Prepare prepare) {
			askForViewOf(message);
			if (learn(prepare.crashVector()) && this.views.admitsFromPrimary(prepare)) {
				this.protocols.normalCase.on(prepare);
			}
		}
		else if (message instanceof PrepareOk prepareOk) {
			if (this.views.admitsToPrimary(prepareOk)) {
				this.protocols.normalCase.on(prepareOk);
			}
		}
		else if (message instanceof Commit commit) {
			askForViewOf(message);
			if (learn(commit.crashVector()) && this.views.admitsFromPrimary(commit)) {
				this.protocols.normalCase.on(commit);
			}
		}
		else if (message instanceof Forward forward) {
			this.clients.on(forward);
		}
		else if (message instanceof Ping ping) {
			if (ping.normal()) {
				askForViewOf(message);
			}
			this.protocols.liveness.on(ping);
		}
		else if (message instanceof Pong pong) {
			this.protocols.liveness.on(pong);
		}
		else if (message instanceof NewState newState) {
			onNewState(newState);
		}
		else if (message instanceof NewCheckpoint newCheckpoint) {
			this.protocols.stateTransfer.checkpoint().on(newCheckpoint);
		}
		else if (message instanceof NewPages newPages) {
			this.protocols.stateTransfer.checkpoint().on(newPages);
		}
		else if (message instanceof CheckpointTaken checkpointTaken) {
			this.protocols.checkpoints.on(checkpointTaken);
		}
		else if (!this.protocols.reads.on(message)) {
			onViewChange(message);
		}
	}

	/** Whoever sent it is normal in its view. */
	private void askForViewOf(PeerMessage message) {
		if (message.header().view() > this.state.view()) {
			this.protocols.stateTransfer.askForView(message.header().view());
		}
	}

	private void onViewChange(PeerMessage message) {
		if (message instanceof StartView startView) {
			if (learn(startView.crashVector())) {
				this.protocols.viewChange.on(startView);
			}
		}
		else if (message instanceof GetView getView) {
			this.protocols.viewChange.on(getView);
		}
		else if (message instanceof IncarnationResponse response) {
			learn(response.crashVector());
		}
		else if (message instanceof RecoveryResponse) {
			this.state.network().ignored(message, "this replica has already recovered");
		}
		else if (message instanceof StartViewChange startViewChange) {
			if (hasVote(message)) {
				this.protocols.viewChange.on(startViewChange);
			}
		}
		else if (message instanceof DoViewChange doViewChange) {
			if (hasVote(message) && learn(doViewChange.crashVector())) {
				this.protocols.viewChange.on(doViewChange);
			}
		}
		else {
			throw unknown(message);
		}
	}

	private boolean hasVote(PeerMessage message) {
		if (this.state.isStandby()) {
			this.state.network().ignored(message, "a standby does not take part in view changes");
			return false;
		}
		return true;
	}

	/**
	 * A message that no sub-protocol takes: whoever has added it has forgotten that.
	 */
	static IllegalArgumentException unknown(PeerMessage message) {
		return new IllegalArgumentException("No handler for message type " + message.getClass().getSimpleName());
	}

	private void onRecovery(Recovery request) {
		this.protocols.liveness.heardBlank(request.header().from());
		if (!learn(request.crashVector())) {
			return;
		}
		if (!this.state.isNormal()) {
			this.state.network().ignored(request, "this replica is not in normal status");
		}
		else {
			this.state.send(request.header().from(),
					new RecoveryResponse(this.state.header(), request.nonce(), this.state.crashVector(),
							this.state.isPrimary() ? this.state.log().history() : null, this.state.commitNumber()));
		}
	}

	/**
	 * A piece of log, either for a log that is being taken or for the end of this
	 * backup's own view's log, which only the view's primary is known to have.
	 */
	private void onNewState(NewState newState) {
		if (this.protocols.stateTransfer.on(newState) || !this.views.admitsFromPrimary(newState)) {
			return;
		}
		boolean progress = this.protocols.normalCase.append(newState.parent(), newState.entries());
		if (progress && this.state.isNormal()) {
			this.state.commit(newState.commitNumber());
			this.protocols.normalCase.acknowledgementDue();
			if (newState.commitNumber() > this.state.log().opNumber()) {
				this.protocols.stateTransfer.continueGap();
			}
		}
	}

	private boolean isFromLivingMember(PeerMessage message) {
		Header header = message.header();
		if (header.incarnation() < this.state.crashVector().get(header.from())) {
			this.state.network().ignored(message, "it comes from an earlier incarnation of its sender");
			if (this.state.status().hasLog()) {
				this.state.send(header.from(),
						new IncarnationResponse(this.state.header(), Header.NO_GROUP, this.state.crashVector()));
			}
			return false;
		}
		if (header.incarnation() > this.state.crashVector().get(header.from())) {
			this.state.merge(header.from(), header.incarnation());
			onNewIncarnation(header.from());
		}
		return true;
	}

	/**
	 * Take over what another member knows of lives.
	 * @return whether this life goes on as it is: {@code false} if a later one of this
	 * member is known
	 */
	private boolean learn(CrashVector known) {
		CrashVector before = this.state.crashVector();
		if (known.equals(before)) {
			return true;
		}
		if (known.get(this.state.self()) > this.state.incarnation()) {
			if (this.state.status() == Status.RECOVERING) {
				this.protocols.recovery.takeIncarnationAfter(known);
				return false;
			}
			if (this.state.isStandby()) {
				this.state.participants().losePlace();
				return false;
			}
			this.state.stop(new Condition.Superseded(this.state.self()));
			return false;
		}
		this.state.merge(known);
		for (Member member : this.state.configuration().members()) {
			if (this.state.crashVector().get(member.memberId()) > before.get(member.memberId())) {
				onNewIncarnation(member.memberId());
			}
		}
		return true;
	}

	private void onNewIncarnation(int memberId) {
		this.protocols.normalCase.forget(memberId);
		this.protocols.viewChange.onNewIncarnation(memberId);
		this.protocols.recovery.onNewIncarnation();
	}

}
