package dev.viewstamped.internal.runtime;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.Successor;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.status.ReplicaReports;
import dev.viewstamped.internal.thread.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Event loop handler for one incarnation of a member or standby. Feeds messages, calls
 * and timer ticks to the replica and to the local client.
 */
final class RunningReplica implements EventLoop.Handler {

	private static final Log logger = NonBlockingLog.of(ReplicaRuntime.class);

	private final ReplicaLoop.Context context;

	private final ReplicaLoop loop;

	private final String ownAddress;

	private final MembershipWatch membershipWatch;

	private final ReplicaNetwork network;

	private final BackgroundThreads background;

	private final Replica replica;

	private final ClientSessions sessions;

	private final StateMachine stateMachine;

	/** The group to start, until it has started. */
	private @Nullable Successor successor;

	private boolean awaitingRepair;

	private boolean ended;

	/** Whether the listener of ticks needs the next one soon. */
	private boolean needsTicks;

	/**
	 * Create a replica that has not been started.
	 * @param context the resources that the incarnations share
	 * @param loop starts the next incarnation
	 * @param options the replica options
	 * @param clientOptions the client options
	 * @param stateMachine the service
	 * @param ownAddress the address at which peers connect to this replica
	 */
	RunningReplica(ReplicaLoop.Context context, ReplicaLoop loop, ReplicaOptions options, ClientOptions clientOptions,
			StateMachine stateMachine, String ownAddress) {
		this.context = context;
		this.loop = loop;
		this.ownAddress = ownAddress;
		this.stateMachine = stateMachine;
		stateMachine.started(options.memberId());
		this.membershipWatch = new MembershipWatch(options.memberId(), ownAddress, loop.mayJoin());
		this.network = new ReplicaNetwork(context.transport());
		this.background = new BackgroundThreads(context.mailbox(), context.threads());
		this.replica = new Replica(options, this.network, context.time(), context.random(), stateMachine,
				this.background, context.storage().storage());
		this.sessions = new ClientSessions(clientOptions, this.network, context.time(), context.random());
	}

	/**
	 * Make this incarnation start the group that the previous one has built.
	 */
	void found(Successor built) {
		this.successor = built;
	}

	@Override
	public void start() {
		if (this.successor != null) {
			this.replica.start(this.successor);
			this.successor = null;
		}
		else {
			this.replica.start();
		}
		this.network.deliver(this.replica, this.sessions);
		publish();
	}

	@Override
	public void handle(LoopEvent event) {
		if (event instanceof LoopEvent.ForReplica forReplica) {
			forReplica.handle(this.replica);
		}
		else if (event instanceof LoopEvent.Call call) {
			dispatch(call);
		}
		else if (event instanceof LoopEvent.Task task && !this.awaitingRepair) {
			task.task().run();
		}
		else if (event instanceof LoopEvent.Stop stop) {
			fail(stop.condition());
		}
		else if (event instanceof LoopEvent.StorageFailed failure) {
			fail(new Condition.DiskFailed(failure.message(), null));
		}
		else if (event instanceof LoopEvent.Superseded superseded) {
			fail(new Condition.ConnectionRefused(Code.SUPERSEDED, superseded.reason()));
		}
		else if (event instanceof LoopEvent.Repair) {
			repair();
		}
		deliver();
	}

	private void dispatch(LoopEvent.Call call) {
		if (this.awaitingRepair) {
			call.reject("This instance has stopped");
		}
		else {
			this.sessions.dispatch(call);
		}
	}

	/**
	 * Stop in favor of another group, and keep the state until an operator repairs this
	 * replica.
	 */
	void yieldTo(Condition.Yielded condition) {
		this.replica.stop(condition);
		publish();
	}

	/**
	 * Stop for a reason that a repair cannot fix.
	 */
	private void fail(Condition condition) {
		this.replica.stop(condition);
		if (this.awaitingRepair) {
			this.context.publisher().publishStopped(condition);
			this.context.stopRequest().run();
		}
	}

	/**
	 * Start a new incarnation without state, if the replica has stopped and is awaiting
	 * repair.
	 */
	private void repair() {
		if (this.awaitingRepair) {
			logger.warn(this.context.publisher().name() + " is being repaired: it discards its state up to op "
					+ this.context.publisher().last().appliedNumber() + " and recovers from the other members");
			this.ended = true;
			this.loop.startOver();
		}
	}

	/**
	 * Deliver the messages between the replica and the local client. Then switch
	 * incarnations if the group has moved to an epoch that only a new incarnation can
	 * take part in.
	 */
	private void deliver() {
		this.network.deliver(this.replica, this.sessions);
		if (this.awaitingRepair || this.ended) {
			return;
		}
		Successor built = this.replica.successor();
		GroupLocation readmission = this.replica.readmission();
		GroupLocation relocation = this.replica.relocation();
		if (built != null) {
			endIncarnation("it continues as a new group", () -> this.loop.found(built));
		}
		else if (readmission != null) {
			endIncarnation("the group has been recovered from another member's state",
					() -> this.loop.returnTo(readmission));
		}
		else if (relocation != null) {
			follow(relocation);
		}
	}

	private void follow(GroupLocation location) {
		int memberId = this.membershipWatch.onRelocation(location);
		if (memberId != MemberLookup.NONE) {
			endIncarnation(
					"the group is in epoch " + location.membership().epoch()
							+ ", which this incarnation cannot take part in",
					() -> this.loop.moveTo(location, memberId));
		}
		else if (this.loop.mayJoin()) {
			endIncarnation("it is not part of epoch " + location.membership().epoch() + " of the group",
					this.loop::rejoin);
		}
	}

	/**
	 * End this incarnation and schedule its successor.
	 */
	void endIncarnation(String reason, Runnable next) {
		NodePublisher publisher = this.context.publisher();
		logger.info(publisher.name() + " is starting a new incarnation because " + reason);
		Condition condition = new Condition.Recovering(Phase.NEW_INCARNATION);
		this.replica.stop(condition);
		close();
		publisher
			.publish(publisher.last().outOfGroup(Status.RECOVERING, publisher.last().quorum().reachable(), condition));
		this.ended = true;
		next.run();
	}

	@Override
	public void tick() {
		this.replica.tick();
		if (!this.awaitingRepair) {
			this.sessions.tick();
			this.needsTicks = this.context.tickListener().getAsBoolean();
		}
		deliver();
		if (!this.ended
				&& (this.context.publisher().isDue() || this.replica.differsFrom(this.context.publisher().last()))) {
			publish();
		}
	}

	@Override
	public long idleNanos() {
		boolean idle = !this.needsTicks && this.context.publisher().isHealthy();
		return idle ? Math.min(this.sessions.idleNanos(), this.replica.idleNanos()) : 0;
	}

	@Override
	public boolean flush() {
		boolean more = this.replica.flush();
		deliver();
		this.context.transport().flush();
		return more || !this.network.isEmpty();
	}

	@Override
	public void onGap(Mailbox mailbox, long nanos) {
		logger.warn(this.context.publisher().name() + " was paused for about " + TimeUnit.NANOSECONDS.toMillis(nanos)
				+ " ms and is reopening its connections. If this happens repeatedly, check for long garbage "
				+ "collections, slow handlers or a stalling machine");
		this.context.transport().reset();
		mailbox.dropOutdated();
		this.replica.onGap();
		deliver();
		if (!this.ended) {
			publish();
		}
	}

	@Override
	public void onStop(Mailbox mailbox, @Nullable Throwable failure) {
		if (failure != null) {
			this.replica.stop(ReplicaReports.failure(failure));
		}
		this.context.storage().onLoopStopped(() -> this.replica.captureState(0));
		close();
	}

	/**
	 * Abort all work in progress. This application's pending calls fail, and background
	 * tasks deliver no further results.
	 */
	private void close() {

		this.stateMachine.stopped();
		this.background.close();
		this.sessions.close();
	}

	private void publish() {
		ReplicaReport report = this.membershipWatch.report(ReplicaReports.withAddresses(this.replica.report(),
				this.ownAddress, this.context.transport().connections()));
		this.context.publisher().publish(report);
		if (report.status() == Status.STOPPED) {
			onStopped(report);
		}
		else if (this.membershipWatch.shouldRejoin(report)) {
			endIncarnation("the group has removed it", this.loop::rejoin);
		}
	}

	/**
	 * Handle a stopped replica. The loop keeps running only if an operator can repair the
	 * replica.
	 */
	private void onStopped(ReplicaReport report) {
		if (!ReplicaReports.isRepairable(report)) {
			this.context.stopRequest().run();
		}
		else if (!this.awaitingRepair) {
			this.awaitingRepair = true;
			close();
			this.context.transport().reset();
		}
	}

}
