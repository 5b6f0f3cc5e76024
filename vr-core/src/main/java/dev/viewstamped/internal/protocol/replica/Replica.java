package dev.viewstamped.internal.protocol.replica;

import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.core.KnownMembership;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Ending;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import dev.viewstamped.internal.protocol.state.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * One replica of the group, and the entry point of the protocol. It uses no threads,
 * clocks or sockets directly. It consumes inputs and emits messages and up-calls through
 * ports, and the same inputs always produce the same outputs. Not thread-safe: the event
 * loop that owns it makes one call at a time.
 */
public final class Replica {

	/** The maximum number of entries that one batch applies. */
	private static final int EXECUTION_BUDGET = 2000;

	private final ReplicaState state;

	private final Storage storage;

	private final SubProtocols protocols;

	private final Dispatch dispatch;

	private final Conditions conditions;

	private final ReportBuilder reports;

	/** Why the replica is suspended, or {@code null} if it is not. */
	private @Nullable Condition suspension;

	private long previousEpoch;

	private long previousView;

	private long previousCommitNumber;

	public Replica(ReplicaOptions options, Network network, Time time, RandomGenerator random,
			StateMachine stateMachine, BackgroundExecutor background, Storage storage) {
		this.storage = storage;
		this.state = new ReplicaState(options, network, time, random, storage);
		this.protocols = new SubProtocols(this.state, options.kind().keepsState() ? stateMachine : new NoState(),
				background);
		this.dispatch = new Dispatch(this.state, this.protocols);
		this.conditions = new Conditions(this.state, this.protocols);
		this.reports = new ReportBuilder(this.state, this.protocols);
	}

	/**
	 * Start the replica. It resumes from the state that an earlier process left in the
	 * storage. If there is none, it bootstraps a group with the other members or recovers
	 * the state from them.
	 */
	public void start() {
		this.state.readClock();
		StoredState stored = this.storage.load();
		if (stored != null) {
			this.protocols.restart.resume(stored);
		}
		else {
			this.protocols.standbyLifecycle.start();
		}
		started();
	}

	void started() {
		this.state.knownMembership().updatePeersIfChanged();
		this.state.knownMembership().updatePeers();
		tick();
		// Reset the failure detector, since no messages could be received while the
		// storage was being read
		this.protocols.failureDetector.reset();
	}

	/**
	 * Handle a message from another member, whose identity has been authenticated.
	 */
	public void onMessage(PeerMessage message) {
		if (isRunning()) {
			this.state.advanceClockToInput();
			this.state.knownMembership().updatePeersIfChanged();
			this.dispatch.on(message);
		}
	}

	/**
	 * Handle a message from a client.
	 * @param origin the connection to send the response to
	 * @param message the message
	 */
	public void onClientMessage(long origin, ClientMessage message) {
		if (isRunning()) {
			this.state.advanceClockToInput();
			this.dispatch.on(origin, message);
		}
	}

	public void onClientClosed(long origin) {
		this.protocols.routes.forget(origin);
		this.protocols.clientReads.forget(origin);
		this.protocols.operators.forget(origin);
	}

	/**
	 * Handle a hint that the connection to a member was lost and no process listens at
	 * its address any more. The hint speeds up failover: if the member is the primary,
	 * this replica votes for a view change without waiting for the timeout, unless it
	 * receives another message from the primary. A group that manages its own members
	 * also replaces the lost member sooner.
	 */
	public void onPeerGone(int memberId) {
		if (isRunning()) {
			this.state.readClock();
			this.protocols.viewChange.onGone(memberId);
			this.protocols.failureDetector.recordRefusal(memberId);
		}
	}

	/**
	 * Handle a hint that another replica has closed its connection. If that replica then
	 * stays silent, a group that manages its own members replaces it sooner.
	 */
	public void onPeerClosed(int memberId) {
		this.state.readClock();
		this.protocols.failureDetector.recordClose(memberId);
	}

	/**
	 * Handle a hint that a replica of this group, which may be this one, is at an
	 * address. It never displaces a working connection.
	 */
	public void onAddress(Member replica) {
		int id = replica.memberId();
		KnownMembership knownMembership = this.state.knownMembership();
		this.state.readClock();
		if (this.state.identifiesByDirectory()
				&& !(knownMembership.isKnown(id) && this.protocols.failureDetector.isInContact(id))) {
			knownMembership.foundAt(replica);
		}
	}

	/**
	 * Handle a connection from a replica that is not a known peer. That replica may have
	 * been replaced without knowing it. Conversely, if this replica has no state or lacks
	 * a quorum, the other replica may know the group's location, so this replica connects
	 * to it to find out.
	 * @param unknownPeer the other replica, with an empty address if it did not announce
	 * one
	 */
	public void onUnknownPeer(Member unknownPeer) {
		if (isRunning()) {
			this.state.readClock();
			this.protocols.epochs.onUnknownPeer(unknownPeer);
			if (this.state.status() == Status.RECOVERING) {
				this.state.bootstrapConsent().onUnknownPeer(unknownPeer.memberId());
			}
		}
	}

	/**
	 * Run the timers of the sub-protocols. Call this every few milliseconds, or after
	 * {@link #idleNanos} if the replica is idle. Each timer checks the status itself, and
	 * their order matters only where a comment says so.
	 */
	public void tick() {
		if (!isRunning()) {
			return;
		}
		this.state.readClock();
		this.state.clocks().tick();
		if (this.state.status() == Status.RECOVERING) {
			// Bootstrap comes first: a replica that proposes a new group must not recover
			if (this.state.options().start().located() == null) {
				this.protocols.bootstrap.tick();
			}
			// A member that is its directory is replaced instead of being recovered
			if (this.state.status() == Status.RECOVERING && !this.protocols.bootstrap.isBound()
					&& !this.state.identifiesByDirectory()) {
				this.protocols.recovery.tick();
			}
		}
		// State transfer precedes the view change, whose deadline depends on its progress
		this.protocols.stateTransfer.tick();
		this.protocols.stateServer.tick();
		this.protocols.viewChange.tick();
		// Check the disk before the failure detector, whose pings report its status
		this.state.durability().tick();
		this.protocols.checkpoints.tick();
		this.protocols.failureDetector.obstructedBy(this.protocols.obstacle());
		this.protocols.failureDetector.tick();
		this.protocols.primaryLink.tick();
		this.protocols.normalCase.tick();
		this.protocols.backpressure.tick();
		this.protocols.sequencer.tick();
		this.protocols.reads.tick();
		this.protocols.clientReads.tick();
		this.protocols.epochs.tick();
		// Decide whether a version upgrade is due before operators.proceed(), which
		// appends the upgrade to the log
		this.protocols.upgrade.tick();
		this.protocols.operators.proceed();
		this.protocols.outdatedPrimary.tick(this.protocols.reconfiguration.warmUp() == null);
		this.protocols.ineligiblePrimary.proceed();
		this.protocols.slowPrimary.tick();
		this.protocols.standbyLifecycle.tick();
		this.protocols.fence.tick();
		this.protocols.forcedRecovery.tick();
	}

	/**
	 * Return for how long {@link #tick()} need not be called if there is no input. This
	 * is the time until the next heartbeat, failure timeout or long-poll timeout. Other
	 * timers are ignored, and may fire up to one heartbeat late.
	 * @param ticked whether there has been no input since the last tick. Only in a steady
	 * group does an input need no tick
	 * @return the time, which is not positive if the replica is not idle
	 */
	public long idleNanos(boolean ticked) {
		this.state.advanceClockToInput();
		boolean idle = this.state.isNormal()
				&& (isGroupSteady()
						|| (ticked && this.state.log().opNumber() == this.protocols.applier.appliedNumber()))
				&& !this.protocols.backpressure.mustQueueClients() && !this.protocols.stateTransfer.isActive()
				&& !this.protocols.stateTransfer.checkpoint().isActive() && !this.protocols.checkpoints.isMakingRoom()
				&& this.protocols.applier.appliedNumber() == this.state.commitNumber();
		if (!idle) {
			return 0;
		}
		return Math.min(this.protocols.clientReads.idleNanos(),
				Math.min(this.protocols.failureDetector.idleNanos(), this.protocols.normalCase.idleNanos()));
	}

	/**
	 * Return whether the group has been healthy and unchanged for a view-change timeout.
	 */
	public boolean isGroupSteady() {
		return this.protocols.failureDetector.isSteady() && this.protocols.reconfiguration.warmUp() == null;
	}

	/**
	 * Finish a batch of inputs: send the batched messages (§6.2), flush the log, apply
	 * committed entries, answer reads, and check the invariants.
	 * @return whether work remains, so that the loop must call this method again without
	 * waiting for input
	 */
	public boolean flush() {
		if (isSuspended()) {
			return false;
		}
		if (this.state.status() == Status.STOPPED) {
			this.protocols.sequencer.abort();
			this.protocols.forcedRecovery.abort();
			this.protocols.reads.leftView();
			return false;
		}
		if (canAdvanceTime()) {
			this.protocols.reads.advanceTime();
		}
		if (this.protocols.purgeEntries.isDue() && canAppendWithTime()) {
			this.protocols.purgeEntries.append();
		}
		if (this.protocols.backpressure.mustQueue()) {
			// Operator requests go first, so that waiting commands cannot starve them
			this.protocols.operators.proceed();
		}
		this.protocols.backpressure.resume();
		if (this.state.durability().isDelaying() && !expectsEntries()) {
			this.state.durability().endDelay();
		}
		// Send before flushing the log, so that the backups write while the primary does
		this.protocols.normalCase.flush();
		if (this.state.durability().flush() || this.state.quorums().size() == 1) {
			this.protocols.normalCase.advanceCommit();
		}
		this.protocols.normalCase.announceCommit();
		// Answer operator requests first, because applying a reconfiguration may remove
		// this replica from the group
		this.protocols.operators.proceed();
		long epoch = this.state.epoch();
		boolean more = this.protocols.applier.applyCommitted(EXECUTION_BUDGET);
		this.protocols.checkpoints.flush();
		// The primary announces commits only slightly beyond what it has applied. It has
		// just applied more entries, so it may now announce a higher commit-number
		this.protocols.normalCase.announceCommit();
		this.state.knownMembership().updatePeersIfChanged();
		// Reads come after applying, because they wait for entries to be applied
		this.protocols.reads.flush();

		checkInvariants();
		// If the epoch has just changed, flush again to send its first messages
		return more || this.protocols.backpressure.canResume() || epoch != this.state.epoch() || canAdvanceTime();
	}

	private boolean expectsEntries() {
		return this.state.isPrimary() && this.protocols.requests.acceptsEntries()
				&& !this.protocols.failureDetector.isStopping(this.state.self());
	}

	private boolean canAdvanceTime() {
		return this.protocols.reads.awaitsTime() && canAppendWithTime();
	}

	private boolean canAppendWithTime() {
		return this.protocols.requests.acceptsOwnEntry() && !this.protocols.checkpoints.isLogFull()
				&& this.state.clocks().wallClockNanos() != 0;
	}

	/**
	 * Check the invariants that must hold between batches. A violation stops the replica.
	 */
	private void checkInvariants() {
		ReplicaState state = this.state;
		long applied = this.protocols.applier.appliedNumber();
		CheckpointId checkpoint = this.protocols.checkpoints.latestId();
		long checkpointed = (checkpoint != null) ? checkpoint.opNumber() : 0;
		state.check(state.log().base().opNumber() <= applied, "only applied entries are truncated");
		state.check(checkpointed <= applied, "a checkpoint covers only applied entries");
		state.check(applied <= state.commitNumber(), "only committed entries are applied");
		state.check(state.commitNumber() <= state.log().opNumber(), "the log has every committed entry");
		state.check(state.durability().durableOpNumber() <= state.log().opNumber(),
				"only entries of the current log count as durable");
		state.check(state.lastNormalView() <= state.view(), "the last normal view is not after the view");
		state.check(!state.isNormal() || state.lastNormalView() == state.view(),
				"a normal replica has the log of its view");
		state.check(state.hasGroup() || state.status() == Status.RECOVERING, "a replica with state belongs to a group");
		state.check(state.epoch() >= this.previousEpoch, "the epoch never decreases");
		state.check(state.epoch() > this.previousEpoch || state.view() >= this.previousView,
				"the view never decreases within an epoch");
		state.check(state.commitNumber() >= this.previousCommitNumber, "the commit-number never decreases");
		this.previousEpoch = state.epoch();
		this.previousView = state.view();
		this.previousCommitNumber = state.commitNumber();
	}

	/**
	 * Handle the notification that all writes up to a flush are durable. Never called
	 * from within a call to the storage.
	 * @param sequence the sequence number that the flush returned
	 */
	public void onStored(long sequence) {
		if (this.state.status() != Status.STOPPED) {
			this.state.readClock();
			this.state.durability().stored(sequence);
			this.protocols.normalCase.advanceCommit();
		}
	}

	/**
	 * Record a stall: a period in which the event loop should have run, but did not.
	 * @param nanos the length of the stall
	 */
	public void onStall(long nanos) {
		this.state.readClock();
		this.state.stalls().record(nanos, this.state.nowNanos());
	}

	/**
	 * Handle a pause of the event loop that exceeded the view-change timeout. The
	 * replica's knowledge of the other members may now be stale.
	 */
	public void onLongPause() {
		this.state.readClock();
		this.protocols.failureDetector.reset();
		this.protocols.viewChange.resetTimeouts();
		this.protocols.primaryLink.restart();
		this.protocols.reads.dropLease();
		this.protocols.standbyLifecycle.onPause();
		this.state.durability().onPause();
	}

	/**
	 * Return why the process must replace this replica with a new incarnation.
	 * @return the ending, or {@code null} if this incarnation can continue
	 */
	public @Nullable Ending ending() {
		Successor successor = this.protocols.forcedRecovery.successor();
		if (successor != null && this.state.status() != Status.STOPPED) {
			return new Ending.Recovered(successor);
		}
		GroupLocation location = this.protocols.successorVoter.readmission();
		if (location != null) {
			return new Ending.Readmitted(location);
		}
		location = this.protocols.epochs.relocation();
		location = (location != null) ? location : this.protocols.successorVoter.relocation();
		location = (location != null) ? location : this.protocols.leaving.relocation();
		location = (location != null) ? location : this.protocols.standbyLifecycle.relocation();
		return (location != null) ? new Ending.Relocated(location) : null;
	}

	/**
	 * Return the protocol status. This is cheaper than building a {@link #report()}.
	 */
	public Status status() {
		return isSuspended() ? Status.STOPPED : this.state.status();
	}

	public UUID groupId() {
		return this.state.groupId();
	}

	public long epoch() {
		return this.state.epoch();
	}

	boolean isRunning() {
		return status() != Status.STOPPED;
	}

	public boolean isMember() {
		return this.state.isMember();
	}

	/**
	 * Return the operations that continue a group after it has lost its majority.
	 */
	public ForcedRecoveryControl forcedRecovery() {
		return new ForcedRecoveryControl(this, this.state, this.protocols);
	}

	/**
	 * Transfer leadership to an up-to-date backup. The primary starts the view change
	 * itself, so the backups need not wait for a timeout. Has no effect if this replica
	 * is not the primary or no backup is reachable.
	 */
	public void transferLeadership() {
		if (isRunning()) {
			this.state.readClock();
			this.protocols.operators.transferLeadership();
		}
	}

	/**
	 * Tell the other replicas the application's lifecycle stage, which is
	 * {@link Lifecycle#ELIGIBLE} by default. Members that stop at the same time then do
	 * not wait for each other, and a self-managing group takes the vote from a stopping
	 * member.
	 */
	public void announce(Lifecycle lifecycle) {
		this.state.readClock();
		this.protocols.leaving.on(lifecycle);
		this.protocols.failureDetector.announce(lifecycle);
		if (isRunning()) {
			// Ping now, so that the other replicas learn the new lifecycle stage before
			// they receive any further command from this replica
			this.protocols.failureDetector.tick();
		}
	}

	/**
	 * Tell the other replicas whether this release can read the state, which by default
	 * it can.
	 */
	public void announce(StateCheck check) {
		this.protocols.failureDetector.announce(check);
	}

	/**
	 * Stop the replica permanently. It ignores all further input.
	 * @param condition the reason for stopping
	 */
	public void stop(Condition condition) {
		this.suspension = null;
		this.state.stop(condition);
		this.protocols.forcedRecovery.abort();
	}

	/**
	 * Ignore all input, and report as stopped, until {@link #resume()}. To the protocol,
	 * this is a paused process.
	 */
	public void suspend(Condition condition) {
		this.suspension = condition;
	}

	public boolean isSuspended() {
		return this.suspension != null;
	}

	public void resume() {
		this.suspension = null;
		onLongPause();
	}

	boolean hasIntactState() {
		return this.state.kind().keepsState() && this.state.status() != Status.RECOVERING
				&& (this.state.status() != Status.STOPPED || this.state.stopCondition() instanceof Condition.Succeeded
						|| this.state.stopCondition() instanceof Condition.Yielded);
	}

	/**
	 * Capture the applied state for a backup. This needs no quorum, and costs constant
	 * time for each map and session.
	 * @param minOpNumber the op-number that the state must include
	 * @return the state, or {@code null} if the replica has none, has stopped for a
	 * fault, or has yet to apply that op-number or the entries that it knew to be
	 * committed when it started
	 */
	public @Nullable CapturedState captureState(long minOpNumber) {
		boolean current = this.protocols.applier.hasCaughtUp()
				&& this.protocols.applier.appliedNumber() >= Math.max(1, minOpNumber);
		return (hasIntactState() && current) ? this.protocols.checkpoints.capture() : null;
	}

	public ReplicaReport report() {
		this.state.readClock();
		ReplicaReport report = this.reports.report(this.conditions.current());
		return (this.suspension != null) ? report.outOfGroup(Status.STOPPED, 1, this.suspension) : report;
	}

	public boolean differsFrom(ReplicaReport report) {
		return status() != report.status() || this.state.view() != report.view()
				|| this.state.epoch() != report.configuration().epoch();
	}

}
