package dev.viewstamped.internal.protocol.replica;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.message.BootstrapStatus;
import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetEpoch;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Hello;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.NewBase;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.Rejoin;
import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.message.SuccessorVote;
import dev.viewstamped.internal.protocol.message.Synced;
import dev.viewstamped.internal.protocol.message.Withdraw;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.internal.protocol.replica.RoutingTable.Shows.CONTACT;
import static dev.viewstamped.internal.protocol.replica.RoutingTable.Shows.ITS_VIEW;
import static dev.viewstamped.internal.protocol.replica.RoutingTable.Shows.NOTHING;
import static dev.viewstamped.internal.protocol.replica.RoutingTable.Shows.NO_STATE;
import static dev.viewstamped.internal.protocol.replica.RoutingTable.ViewRule.ANY_VIEW;
import static dev.viewstamped.internal.protocol.replica.RoutingTable.ViewRule.FROM_PRIMARY;
import static dev.viewstamped.internal.protocol.replica.RoutingTable.ViewRule.ITS_PRIMARY;
import static dev.viewstamped.internal.protocol.replica.RoutingTable.ViewRule.TO_PRIMARY;
import static dev.viewstamped.internal.protocol.replica.RoutingTable.ViewRule.TO_VOTER;

/**
 * The specification of which message from another replica reaches which handler. The
 * first row that matches a message's type, this replica's status and the sender applies.
 * If no row matches, the message is ignored. The columns are:
 * <ol>
 * <li>the type of the message,</li>
 * <li>the statuses in which this replica reads it,</li>
 * <li>the epoch rule: the accepted {@linkplain Sender senders},</li>
 * <li>what the message {@linkplain Shows shows} about its sender,</li>
 * <li>the crash vector that is merged before the handler runs, if it carries one,</li>
 * <li>the {@linkplain ViewRule view rule}, and</li>
 * <li>the handler, or {@code null} if the earlier columns are the only effect.</li>
 * </ol>
 * {@link Dispatch} first checks the group ID and the sender's incarnation, and then
 * evaluates the columns from left to right. For example, a replica in a view change
 * merges the crash vector of a PREPARE, although the view rule then rejects the message.
 */
final class RoutingTable {

	private static final Set<Status> RECOVERING = EnumSet.of(Status.RECOVERING);

	private static final Set<Status> NORMAL = EnumSet.of(Status.NORMAL);

	/** The statuses of a member or standby that takes part in its epoch. */
	private static final Set<Status> ACTIVE = EnumSet.of(Status.NORMAL, Status.VIEW_CHANGE);

	/** The statuses of a replica that has state, but takes no part in its epoch. */
	private static final Set<Status> INACTIVE = EnumSet.of(Status.TRANSITIONING, Status.RETIRED);

	private static final Set<Status> WITH_STATE = EnumSet.of(Status.NORMAL, Status.VIEW_CHANGE, Status.TRANSITIONING,
			Status.RETIRED);

	private static final Set<Status> RUNNING = EnumSet.complementOf(EnumSet.of(Status.STOPPED));

	private static final Set<Sender> MEMBERS = EnumSet.of(Sender.MEMBER);

	private static final Set<Sender> FOLLOWERS = EnumSet.of(Sender.MEMBER, Sender.STANDBY);

	private static final Set<Sender> KNOWN = EnumSet.of(Sender.MEMBER, Sender.STANDBY, Sender.REPLACED);

	/** The replicas that an active replica fetches state from. */
	private static final Set<Sender> SOURCES = EnumSet.of(Sender.MEMBER, Sender.REPLACED);

	/** The replicas that an inactive replica fetches the state of the next epoch from. */
	private static final Set<Sender> NEXT_SOURCES = EnumSet.of(Sender.MEMBER, Sender.STANDBY, Sender.REPLACED,
			Sender.NEXT_EPOCH);

	/**
	 * Senders that may be new to this epoch: unknown ones, or those in an earlier one.
	 */
	private static final Set<Sender> NEWCOMERS = EnumSet.of(Sender.UNKNOWN, Sender.EARLIER_EPOCH);

	private static final Set<Sender> EARLIER = EnumSet.of(Sender.EARLIER_EPOCH, Sender.REPLACED_IN_EARLIER_EPOCH);

	private static final Set<Sender> NEXT = EnumSet.of(Sender.NEXT_EPOCH);

	private static final Set<Sender> LATER = EnumSet.of(Sender.NEXT_EPOCH, Sender.LATER_EPOCH);

	private static final Set<Sender> NOT_EARLIER = EnumSet.complementOf(EnumSet.copyOf(EARLIER));

	private static final Set<Sender> NOT_LATER = EnumSet.complementOf(EnumSet.copyOf(LATER));

	private static final Set<Sender> ANYONE = EnumSet.allOf(Sender.class);

	// @formatter:off
	static final List<Route<?>> ROUTES = List.of(
		// Normal operation (§4.1)
		row(Prepare.class,             ACTIVE,     MEMBERS,      ITS_VIEW, (m) -> m.crashVector(), FROM_PRIMARY, (p, m) -> p.normalCase.on(m)),
		row(PrepareOk.class,           ACTIVE,     FOLLOWERS,    CONTACT,  null,                   TO_PRIMARY,   (p, m) -> p.normalCase.on(m)),
		row(Commit.class,              ACTIVE,     MEMBERS,      ITS_VIEW, (m) -> m.crashVector(), FROM_PRIMARY, (p, m) -> p.normalCase.on(m)),
		row(Synced.class,              ACTIVE,     MEMBERS,      ITS_VIEW, (m) -> m.crashVector(), FROM_PRIMARY, (p, m) -> p.normalCase.on(m)),
		row(Forward.class,             WITH_STATE, KNOWN,        CONTACT,  null,                   ANY_VIEW,     Dispatch::onForward),

		// Failure detection
		row(Ping.class,                WITH_STATE, KNOWN,        CONTACT,  null,                   ANY_VIEW,     RoutingTable::onPing),
		row(Pong.class,                WITH_STATE, KNOWN,        CONTACT,  null,                   ANY_VIEW,     RoutingTable::onPong),

		// View change (§4.2)
		row(StartViewChange.class,     ACTIVE,     MEMBERS,      CONTACT,  null,                   TO_VOTER,     (p, m) -> p.viewChange.on(m)),
		row(DoViewChange.class,        ACTIVE,     MEMBERS,      CONTACT,  (m) -> m.crashVector(), TO_VOTER,     (p, m) -> p.viewChange.on(m)),
		row(StartView.class,           ACTIVE,     MEMBERS,      CONTACT,  (m) -> m.crashVector(), ITS_PRIMARY,  (p, m) -> p.viewChange.on(m)),
		row(GetView.class,             ACTIVE,     FOLLOWERS,    CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.viewChange.on(m)),
		row(GetView.class,             NORMAL,     NEWCOMERS,    NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.viewChange.on(m)),

		// Recovery (§4.3)
		row(IncarnationRequest.class,  ACTIVE,     MEMBERS,      NO_STATE, null,                   ANY_VIEW,     (p, m) -> p.recovery.on(m)),
		row(IncarnationRequest.class,  RUNNING,    MEMBERS,      NO_STATE, null,                   ANY_VIEW,     null),
		row(IncarnationResponse.class, RECOVERING, MEMBERS,      CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.recovery.on(m)),
		row(IncarnationResponse.class, ACTIVE,     MEMBERS,      CONTACT,  (m) -> m.crashVector(), ANY_VIEW,     null),
		row(Recovery.class,            NORMAL,     MEMBERS,      NO_STATE, (m) -> m.crashVector(), ANY_VIEW,     RoutingTable::onRecovery),
		row(Recovery.class,            ACTIVE,     MEMBERS,      NO_STATE, (m) -> m.crashVector(), ANY_VIEW,     null),
		row(RecoveryResponse.class,    RECOVERING, MEMBERS,      CONTACT,  (m) -> m.crashVector(), ANY_VIEW,     (p, m) -> p.recovery.on(m)),
		row(RecoveryResponse.class,    ACTIVE,     MEMBERS,      CONTACT,  null,                   ANY_VIEW,     null),

		// Checkpoints and state transfer (§5.1, §5.2). A request for state changes nothing, so any replica may send one.
		row(CheckpointTaken.class,     ACTIVE,     FOLLOWERS,    CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.checkpoints.on(m)),
		row(SlowDown.class,            WITH_STATE, NOT_LATER,    NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.writeGate.on(m)),
		row(GetState.class,            WITH_STATE, NOT_LATER,    NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.stateServer.on(m)),
		row(GetPages.class,            WITH_STATE, NOT_LATER,    NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.stateServer.on(m)),
		row(NewState.class,            NORMAL,     SOURCES,      CONTACT,  null,                   FROM_PRIMARY, (p, m) -> p.normalCase.on(m)),
		row(NewState.class,            ACTIVE,     SOURCES,      CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.on(m)),
		row(NewState.class,            INACTIVE,   NEXT_SOURCES, CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.on(m)),
		row(NewState.class,            RECOVERING, MEMBERS,      NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.on(m)),
		row(NewCheckpoint.class,       ACTIVE,     SOURCES,      CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),
		row(NewCheckpoint.class,       INACTIVE,   NEXT_SOURCES, CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),
		row(NewCheckpoint.class,       RECOVERING, MEMBERS,      NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),
		row(NewBase.class,             ACTIVE,     SOURCES,      CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),
		row(NewBase.class,             INACTIVE,   NEXT_SOURCES, CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),
		row(NewBase.class,             RECOVERING, MEMBERS,      NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),
		row(NewPages.class,            ACTIVE,     SOURCES,      CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),
		row(NewPages.class,            INACTIVE,   NEXT_SOURCES, CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),
		row(NewPages.class,            RECOVERING, MEMBERS,      CONTACT,  null,                   ANY_VIEW,     (p, m) -> p.stateTransfer.checkpoint().on(m)),

		// Reads (§6.3)
		row(ConfirmView.class,         ACTIVE,     MEMBERS,      CONTACT,  null,                   FROM_PRIMARY, (p, m) -> p.reads.on(m)),
		row(ConfirmViewOk.class,       ACTIVE,     MEMBERS,      CONTACT,  null,                   TO_PRIMARY,   (p, m) -> p.reads.on(m)),
		row(GetReadIndex.class,        ACTIVE,     FOLLOWERS,    CONTACT,  null,                   TO_PRIMARY,   (p, m) -> p.reads.on(m)),
		row(ReadIndex.class,           ACTIVE,     MEMBERS,      CONTACT,  null,                   FROM_PRIMARY, (p, m) -> p.reads.learn(m)),

		// Reconfiguration (§7). GetEpoch needs no handler: Dispatch answers any message from an earlier epoch.
		row(StartEpoch.class,          WITH_STATE, NOT_EARLIER,  NOTHING,  null,                   ANY_VIEW,     RoutingTable::onStartEpoch),
		row(StartEpoch.class,          RECOVERING, LATER,        NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.epochs.on(m)),
		row(StartView.class,           INACTIVE,   NEXT,         NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.epochs.on(m)),
		row(EpochStarted.class,        WITH_STATE, MEMBERS,      NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.epochs.on(m)),
		row(GetEpoch.class,            WITH_STATE, EARLIER,      NOTHING,  null,                   ANY_VIEW,     null),

		// Bootstrap
		row(Hello.class,               RUNNING,    MEMBERS,      NO_STATE, null,                   ANY_VIEW,     (p, m) -> p.bootstrap.on(m)),
		row(HelloResponse.class,       RECOVERING, MEMBERS,      NOTHING,  null,                   ANY_VIEW,     RoutingTable::onHelloResponse),
		row(Propose.class,             RECOVERING, MEMBERS,      NOTHING,  null,                   ANY_VIEW,     RoutingTable::onPropose),
		row(Consent.class,             RECOVERING, MEMBERS,      NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.bootstrap.on(m)),
		row(Withdraw.class,            RECOVERING, MEMBERS,      NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.bootstrap.on(m)),

		// Forced recovery. The replicas may be in different epochs, or in none.
		row(ProposeSuccessor.class,    RUNNING,    ANYONE,       NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.forcedRecovery.on(m)),
		row(SuccessorVote.class,       RUNNING,    ANYONE,       NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.forcedRecovery.on(m)),
		row(Rejoin.class,              NORMAL,     ANYONE,       NOTHING,  null,                   ANY_VIEW,     (p, m) -> p.readmission.on(m))
	);
	// @formatter:on

	private static final Map<Class<?>, Route<?>[]> BY_TYPE = ROUTES.stream()
		.collect(Collectors.groupingBy(Route::type,
				Collectors.collectingAndThen(Collectors.toList(), (routes) -> routes.toArray(Route<?>[]::new))));

	private RoutingTable() {
	}

	/**
	 * Find the row for a message, without allocating.
	 * @return the row, or {@code null} if the message is to be ignored
	 */
	static @Nullable Route<?> find(Class<?> type, Status status, Sender sender) {
		for (Route<?> route : Objects.requireNonNull(BY_TYPE.get(type), "The message type has no route")) {
			if (route.statuses().contains(status) && route.senders().contains(sender)) {
				return route;
			}
		}
		return null;
	}

	private static <M extends PeerMessage> Route<M> row(Class<M> type, Set<Status> statuses, Set<Sender> senders,
			Shows shows, @Nullable Function<M, CrashVector> crashVector, ViewRule view,
			@Nullable BiConsumer<SubProtocols, M> handler) {
		return new Route<>(type, statuses, senders, shows, crashVector, view, handler);
	}

	private static void onPing(SubProtocols protocols, Ping ping) {
		if (ping.normal()) {
			protocols.stateTransfer.onNormalView(ping.header().view());
		}
		protocols.failureDetector.on(ping);
	}

	private static void onPong(SubProtocols protocols, Pong pong) {
		protocols.failureDetector.on(pong);
		protocols.primaryLink.on(pong);
	}

	private static void onStartEpoch(SubProtocols protocols, StartEpoch start) {
		protocols.epochs.on(start);
		protocols.standbyLifecycle.applied(start.membership());
	}

	private static void onRecovery(SubProtocols protocols, Recovery request) {
		if (protocols.forcedRecovery.allowsMemberRecovery()) {
			protocols.recovery.on(request);
		}
	}

	private static void onHelloResponse(SubProtocols protocols, HelloResponse response) {
		if (response.status() == BootstrapStatus.FORMED) {
			protocols.failureDetector.recordContact(response.header().from());
		}
		else {
			protocols.failureDetector.recordNoState(response.header().from());
		}
		protocols.bootstrap.on(response);
		abandonRecoveryIfBound(protocols);
	}

	private static void onPropose(SubProtocols protocols, Propose propose) {
		protocols.bootstrap.on(propose);
		abandonRecoveryIfBound(protocols);
	}

	private static void abandonRecoveryIfBound(SubProtocols protocols) {
		if (protocols.bootstrap.isBound()) {
			protocols.recovery.reset();
		}
	}

	/**
	 * A row of the routing table, which defines when a message type is accepted and how
	 * it is handled.
	 */
	record Route<M extends PeerMessage>(Class<M> type, Set<Status> statuses, Set<Sender> senders, Shows shows,
			@Nullable Function<M, CrashVector> crashVector, ViewRule view,
			@Nullable BiConsumer<SubProtocols, M> handler) {
	}

	/**
	 * The role of a message's sender, relative to this replica's epoch (§7.2).
	 */
	enum Sender {

		/** A member in this epoch. Only members vote. */
		MEMBER,

		/** A standby in this epoch. */
		STANDBY,

		/** A replica in this epoch that the last reconfiguration removed. */
		REPLACED,

		/**
		 * A replica in this epoch that is not in the known membership, such as a standby
		 * that was just admitted.
		 */
		UNKNOWN,

		/**
		 * A replica that the last reconfiguration removed, still in an earlier epoch.
		 */
		REPLACED_IN_EARLIER_EPOCH,

		/** A replica in an earlier epoch that the last reconfiguration did not remove. */
		EARLIER_EPOCH,

		/** A known replica in the epoch whose log this replica is fetching. */
		NEXT_EPOCH,

		/** A replica in a later epoch, unless it counts as {@link #NEXT_EPOCH}. */
		LATER_EPOCH

	}

	/**
	 * What a message shows about its sender, even if the view rule rejects it.
	 */
	enum Shows {

		/** The message shows nothing, for example because any replica may send it. */
		NOTHING,

		/** The sender has no state. */
		NO_STATE,

		/** The sender has state and is in contact. */
		CONTACT,

		/**
		 * The sender is in contact, and is in normal status. If its view is later than
		 * this replica's, this replica requests the log of that view (§5.2).
		 */
		ITS_VIEW

	}

	/**
	 * The views and roles in which a message is handled. A rejected message is early or
	 * late, and its sender retries if it needs a response.
	 */
	enum ViewRule {

		/** The handler compares the views itself, if they matter. */
		ANY_VIEW(""),

		/** Accept the message only at a normal backup, from its primary (§4.1). */
		FROM_PRIMARY("this replica is not a backup in the sender's view"),

		/** Accept the message only at the normal primary of the sender's view (§4.1). */
		TO_PRIMARY("this replica is not the primary of the sender's view"),

		/** Accept the message only from the primary of the view that it names. */
		ITS_PRIMARY("the sender is not the primary of its view"),

		/** Accept the message at a member in any view, but not at a standby (§7.5). */
		TO_VOTER("a standby takes no part in view changes");

		final String refusal;

		ViewRule(String refusal) {
			this.refusal = refusal;
		}

		boolean admits(ReplicaState state, Header header) {
			return switch (this) {
				case ANY_VIEW -> true;
				case FROM_PRIMARY ->
					state.isBackup() && header.view() == state.view() && header.from() == state.primary();
				case TO_PRIMARY -> state.isPrimary() && header.view() == state.view();
				case ITS_PRIMARY -> header.from() == state.configuration().primary(header.view());
				case TO_VOTER -> !state.isStandby();
			};
		}

	}

}
