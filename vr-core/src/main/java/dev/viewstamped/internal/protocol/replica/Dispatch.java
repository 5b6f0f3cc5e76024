package dev.viewstamped.internal.protocol.replica;

import java.util.function.BiConsumer;
import java.util.function.Function;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetEpoch;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage.Kind;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.replica.RoutingTable.Route;
import dev.viewstamped.internal.protocol.replica.RoutingTable.Sender;
import dev.viewstamped.internal.protocol.replica.RoutingTable.Shows;
import dev.viewstamped.internal.protocol.replica.core.KnownMembership;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.report.Status;

/**
 * Delivers incoming messages to the sub-protocols. A message from another replica must
 * come from this group and from the sender's latest incarnation. The {@link RoutingTable}
 * then selects its handler. A message from another epoch also makes the replica that is
 * behind catch up (§7.2), whether or not it is handled.
 */
final class Dispatch {

	private final ReplicaState state;

	private final SubProtocols protocols;

	Dispatch(ReplicaState state, SubProtocols protocols) {
		this.state = state;
		this.protocols = protocols;
	}

	void on(PeerMessage message) {
		if (message.header().from() == this.state.self()) {
			ignore(message, "its sender has this member's own ID");
		}
		else if (message instanceof StartEpoch start && this.protocols.successorVoter.isFromSuccessor(start)) {
			this.protocols.successorVoter.on(start);
		}
		else if (message.kind() == Kind.OUTSIDE_GROUP) {
			onOutsideGroup(message);
		}
		else if (this.protocols.forcedRecovery.hasLeftGroup()) {
			ignore(message, "this replica continues in the successor of its group");
		}
		else if (this.state.status() == Status.RECOVERING && !joinsFormedGroup(message)) {
			onRecovering(message);
		}
		else {
			onInGroup(message);
		}
	}

	/**
	 * Handle a message to or from a process that has neither a group ID nor an
	 * incarnation yet.
	 */
	private void onOutsideGroup(PeerMessage message) {
		Header header = message.header();
		if (header.epoch() < this.state.epoch()) {
			this.protocols.epochs.announceTo(header.from());
		}
		else if (header.epoch() > this.state.epoch() && this.state.status() == Status.RECOVERING) {
			this.state.bootstrapConsent().groupFound();
		}
		route(message, sender(header));
	}

	/**
	 * Finish bootstrapping if the message proves that the new group, whose proposal this
	 * replica accepted, has formed. Only a message from a member with state proves that.
	 */
	private boolean joinsFormedGroup(PeerMessage message) {
		boolean fromMemberWithState = this.state.isMember(message.header().from())
				&& !(message instanceof Recovery || message instanceof GetState || message instanceof GetPages);
		return fromMemberWithState && this.protocols.bootstrap.joinIfPending(message.header().groupId());
	}

	/**
	 * Handle a message at a replica without state, which may not know its group yet.
	 */
	private void onRecovering(PeerMessage message) {
		Header header = message.header();
		Sender sender = sender(header);
		boolean ownGroup = this.state.hasGroup() && header.groupId().equals(this.state.groupId());
		// A later epoch shows that a group already exists. Follow it up even if this
		// replica has accepted a proposal to bootstrap a new group
		if (header.epoch() > this.state.epoch() && (ownGroup || !this.state.hasGroup())) {
			if (!(message instanceof StartEpoch)) {
				this.protocols.epochs.onLaterEpochSeen(header.from(), header.epoch());
			}
			route(message, sender);
		}
		else if (sender != Sender.MEMBER) {
			ignore(message, "its sender is not a member in this epoch");
		}
		else if (this.protocols.bootstrap.isBound()) {
			ignore(message, "this replica has consented to a new group");
		}
		else if (message instanceof IncarnationResponse) {
			// Skip the group ID check, because a recovering replica learns the group ID
			// from this response
			route(message, sender);
		}
		else if (!ownGroup) {
			ignore(message, "this replica is not recovering into the sender's group");
		}
		else if (isFromLatestIncarnation(message)) {
			route(message, sender);
		}
	}

	private void onInGroup(PeerMessage message) {
		Header header = message.header();
		if (!header.groupId().equals(this.state.groupId())) {
			ignore(message, "it is from another group");
			if (this.state.knownMembership().membership().ancestry().predecessors().contains(header.groupId())) {
				this.protocols.epochs.announceTo(header.from());
			}
			else if (this.state.isMember(header.from())) {
				this.protocols.fence.onForeign(header.from(), header.groupId());
			}
		}
		else if (isFromLatestIncarnation(message)) {
			this.protocols.grant.onMessage(header);
			Sender sender = sender(header);
			noteEpoch(message, sender);
			route(message, sender);
		}
	}

	/**
	 * Compare the sender's incarnation with the crash vector, and record a later one. A
	 * superseded sender receives the crash vector, which makes it stop.
	 */
	private boolean isFromLatestIncarnation(PeerMessage message) {
		Header header = message.header();
		if (header.incarnation() < this.state.crashVector().get(header.from())) {
			ignore(message, "it is from a superseded incarnation");
			if (this.state.status().hasLog()) {
				this.state.send(header.from(),
						new IncarnationResponse(this.state.header(), Header.NO_GROUP, this.state.crashVector()));
			}
			return false;
		}
		this.protocols.transitions.learnIncarnation(header.from(), header.incarnation());
		return true;
	}

	private Sender sender(Header header) {
		int from = header.from();
		KnownMembership knownMembership = this.state.knownMembership();
		if (header.epoch() < this.state.epoch()) {
			return knownMembership.isReplaced(from) ? Sender.REPLACED_IN_EARLIER_EPOCH : Sender.EARLIER_EPOCH;
		}
		if (header.epoch() > this.state.epoch()) {
			boolean next = header.epoch() == this.protocols.epochs.nextEpoch() && knownMembership.isKnown(from);
			return next ? Sender.NEXT_EPOCH : Sender.LATER_EPOCH;
		}
		if (this.state.isMember(from)) {
			return Sender.MEMBER;
		}
		if (!knownMembership.isKnown(from)) {
			return Sender.UNKNOWN;
		}
		return knownMembership.isReplaced(from) ? Sender.REPLACED : Sender.STANDBY;
	}

	/**
	 * React to the sender's epoch and view, even if its message is then ignored.
	 */
	private void noteEpoch(PeerMessage message, Sender sender) {
		Header header = message.header();
		this.state.peer(header.from()).contactedInEpoch(header.epoch());
		if (message instanceof Ping ping) {
			this.protocols.failureDetector.recordPing(ping);
			if (sender == Sender.REPLACED && this.state.hasAutopilot()) {
				// Send the current membership to a removed member, which may still
				// believe that it is a standby
				this.protocols.epochs.announceTo(header.from());
			}
		}
		if (header.epoch() < this.state.epoch()) {
			this.protocols.epochs.announceTo(header.from());
			this.protocols.failureDetector.recordAlive(header.from());
		}
		else if (message instanceof StartEpoch) {
			// The StartEpoch handler decides how to catch up
			return;
		}
		else if (sender == Sender.LATER_EPOCH) {
			this.protocols.epochs.onLaterEpochSeen(header.from(), header.epoch());
		}
		else if (sender == Sender.NEXT_EPOCH) {
			this.protocols.failureDetector.recordContact(header.from());
			this.protocols.epochs.onViewSeen(header.view());
		}
		else if (sender == Sender.MEMBER && this.state.isOutsideEpoch()
				&& !(message instanceof EpochStarted || message instanceof GetEpoch)) {
			this.protocols.transitions.followView(header.view());
		}
	}

	private void route(PeerMessage message, Sender sender) {
		Route<?> route = RoutingTable.find(message.getClass(), this.state.status(), sender);
		if (route != null) {
			deliver(route, message);
		}
		else {
			ignore(message, "this replica does not read it from this sender in its current status and epoch");
		}
	}

	private <M extends PeerMessage> void deliver(Route<M> route, PeerMessage received) {
		M message = route.type().cast(received);
		Header header = message.header();
		if (route.shows() == Shows.NO_STATE) {
			this.protocols.failureDetector.recordNoState(header.from());
		}
		else if (route.shows() != Shows.NOTHING) {
			this.protocols.failureDetector.recordContact(header.from());

		}
		if (route.shows() == Shows.ITS_VIEW) {
			this.protocols.stateTransfer.onNormalView(header.view());
		}
		Function<M, CrashVector> crashVector = route.crashVector();
		if (crashVector != null && !this.protocols.transitions.learn(crashVector.apply(message))) {
			return;
		}
		BiConsumer<SubProtocols, M> handler = route.handler();
		// Check the status again, because merging the crash vector above may have
		// completed this replica's recovery
		if (handler == null || !route.statuses().contains(this.state.status())) {
			ignore(message, "this replica has no further use for it in its current status");
		}
		else if (!route.view().admits(this.state, header)) {
			ignore(message, route.view().refusal);
		}
		else {
			handler.accept(this.protocols, message);
		}
	}

	private void ignore(PeerMessage message, String reason) {
		this.state.network().ignored(message, reason);
	}

	/**
	 * Handle a message from a client that is connected to this replica.
	 */
	void on(long origin, ClientMessage message) {
		switch (message) {
			case Request request -> this.protocols.requests.on(origin, request);
			case LocateGroup locate -> this.protocols.joinRequests.on(origin, locate);
			case LocatePrimary _ -> {
				// Name the primary only if it and a quorum are in contact. Otherwise
				// there may be a later view, or no primary at all, and the client would
				// be misled
				boolean known = this.state.isNormal() && this.protocols.failureDetector.quorum().hasQuorum()
						&& !this.protocols.primaryLink.isBroken();
				int primary = known ? this.state.primary() : -1;
				this.state.network()
					.reply(origin, new PrimaryLocation(this.state.groupId(), message.client(), this.state.epoch(),
							this.state.view(), primary));
			}
			default -> onForwardable(this.protocols, origin, message);
		}
	}

	/**
	 * Handle a client's message that another replica forwarded, or the response to one
	 * that this replica forwarded.
	 */
	static void onForward(SubProtocols protocols, Forward forward) {
		ClientMessage message = forward.message();
		long origin = ReplyRoutes.ofMember(forward.header().from());
		if (message instanceof Request request) {
			protocols.requests.onForwarded(origin, request, forward.senderReplies());
		}
		else if (!onForwardable(protocols, origin, message)) {
			protocols.routes.deliver(message);
		}
	}

	private static boolean onForwardable(SubProtocols protocols, long origin, ClientMessage message) {
		switch (message) {
			case QueryRequest query -> protocols.clientReads.on(origin, query);
			case Join join -> {
				protocols.forcedRecovery.on(join);
				protocols.joinRequests.on(origin, join);
			}
			case OperatorRequest operatorRequest -> protocols.operators.on(origin, operatorRequest);
			case Request _, LocateGroup _, LocatePrimary _, Reply _, Refused _, Evicted _, QueryReply _, QueryRefused _,
					QueryInProgress _, PrimaryLocation _, GroupFound _, OperatorReply _ -> {
				return false;
			}
		}
		return true;
	}

}
