package dev.viewstamped.internal.node;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.node.NodeState.Active;
import dev.viewstamped.internal.node.NodeState.AwaitingRepair;
import dev.viewstamped.internal.node.NodeState.Created;
import dev.viewstamped.internal.node.NodeState.Discovering;
import dev.viewstamped.internal.node.NodeState.Fenced;
import dev.viewstamped.internal.node.NodeState.Joining;
import dev.viewstamped.internal.node.NodeState.Outside;
import dev.viewstamped.internal.node.NodeState.Removed;
import dev.viewstamped.internal.node.NodeState.Resuming;
import dev.viewstamped.internal.node.NodeState.Running;
import dev.viewstamped.internal.node.NodeState.Stopped;
import dev.viewstamped.internal.node.NodeState.Suspended;
import dev.viewstamped.internal.node.NodeState.WithReplica;
import dev.viewstamped.internal.protocol.client.Joiner;
import dev.viewstamped.internal.protocol.discovery.Action;
import dev.viewstamped.internal.protocol.discovery.Decision;
import dev.viewstamped.internal.protocol.discovery.Findings;
import dev.viewstamped.internal.protocol.discovery.LocalState;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.ForcedRecoveryControl;
import dev.viewstamped.internal.protocol.replica.ForcedRecoveryControl.Retained;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Ending;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a process that runs a replica. It finds and joins a group, and
 * runs one incarnation after the other. {@link NodeState} lists its states and
 * transitions. Not in the paper, which leaves this to an operator.
 * <p>
 * It is deterministic and not thread-safe. Its host passes input to the
 * {@link #replica()}, and calls {@link #proceed()} after each.
 */
public final class Node {

	/** The member ID of a process that has none. */
	public static final int NO_MEMBER = Identity.NO_MEMBER;

	private final NodeHost host;

	private final Incarnations incarnations;

	private final NodeStorage storage;

	private final IdentitySource source;

	private final Time time;

	private NodeState state = new Created();

	/** Whether the current incarnation has ever served as a member. */
	private boolean hasServed;

	/** The repair that is looking for a group, if any. */
	private @Nullable RepairRequest repair;

	/**
	 * Create a node that has not been started.
	 * @param options the settings. Without a member ID, their configuration is a
	 * placeholder that lists only this process
	 * @param source what makes this process a particular member
	 * @param random the source of process IDs
	 */
	public Node(ReplicaOptions options, IdentitySource source, NodeHost host, Time time, RandomGenerator random) {
		this.source = source;
		this.storage = source.storage();
		this.incarnations = new Incarnations(options, source.configuredId(), this.storage, host, time, random);
		this.host = host;
		this.time = time;
	}

	/**
	 * Start the replica with the member ID from the settings or the disk. If there is
	 * none, look for the group.
	 */
	public void start() {
		enter(this.source.firstState(this.incarnations));
	}

	public NodeState state() {
		return this.state;
	}

	/**
	 * Return the current incarnation, which may have stopped, or {@code null} while the
	 * node discovers or joins.
	 */
	public @Nullable Replica replica() {
		return this.incarnations.current();
	}

	public ReplicaReport report() {
		return this.state.report(this.host.address(), this.incarnations.options());
	}

	/**
	 * Run the timers. Call this every few milliseconds, unless the replica is idle.
	 */
	public void tick() {
		if (this.state instanceof WithReplica it) {
			it.replica().tick();
		}
		else if (this.state instanceof Joining it) {
			it.joiner().tick();
		}
		if (this.repair != null) {
			this.repair.tick();
		}
	}

	public void onReply(int target, ClientMessage message) {
		if (this.state instanceof Joining it) {
			it.joiner().onMessage(target, message);
		}
		else if (this.repair != null) {
			this.repair.onMessage(message);
		}
	}

	/**
	 * Handle a connection from a running group whose member IDs are not the positions in
	 * the configured list. A replica without state then asks that group for the ID of its
	 * address.
	 */
	public void onRenumbered(String peerAddress) {
		if (!this.source.mayJoin() && this.state instanceof Running it && it.replica().status() == Status.RECOVERING
				&& this.incarnations.options().start().located() == null) {
			leave(IncarnationEnd.RENUMBERED);
			enter(joining(List.of(peerAddress)));
		}
	}

	/**
	 * Start a round of discovery with the result of its lookup.
	 * @param name the fully qualified name that was resolved, or an empty string
	 * @return the addresses to probe
	 */
	public Set<String> onLookup(String name, List<String> answer) {
		return this.source.discovery().startRound(name, answer, this.state);
	}

	/**
	 * Finish a round of discovery, and carry out its decision.
	 */
	public Decision onRound(Round round) {
		if (this.state instanceof Stopped || this.state instanceof Fenced || this.repair != null) {
			return new Decision(Decision.Rule.STAY_STOPPED, new Action.CarryOn());
		}
		long nowNanos = this.time.monotonicNanos();
		Decision decision = this.source.discovery()
			.finishRound(round, this.state, nowNanos, this.time.wallClockNanos());
		follow(decision.action());
		if (decision.rule() == Decision.Rule.JOIN_SUCCESSOR) {
			// The successor has the whole log. After a restart, the directory must not
			// complete a quorum of the old group
			this.storage.discard();
		}
		LocalState.Shutdown shutdown = this.source.discovery().shutdown();
		if (this.state instanceof Suspended && shutdown != null
				&& nowNanos - shutdown.sinceNanos() > PolicyTiming.SUSPENDED_DRAIN_NANOS) {
			stop(Objects.requireNonNull(report().condition()));
		}
		if (this.state instanceof WithReplica it) {
			Findings findings = (shutdown == null) ? this.source.findings() : Findings.NONE;
			it.replica().forcedRecovery().onDiscovered(findings.vanished(), findings.ahead());
			this.source.onRound(round, it.replica());
		}
		return decision;
	}

	public void follow(Action action) {
		switch (action) {
			case Action.CarryOn _, Action.Defer _ -> {
			}
			case Action.StopLast _ -> this.incarnations.announce(Lifecycle.STOPPING_LAST);
			case Action.Yield(var condition) -> yieldTo(condition);
			case Action.Resume _ -> resume();
			case Action.Wait(var condition) -> waitFor(condition);
			case Action.Join join -> {
				leave(IncarnationEnd.REDIRECTED);
				enter(joining(join.seeds()));
			}
			case Action.Form form -> {
				leave(IncarnationEnd.REDIRECTED);
				enter(new Running(this.incarnations.startFounder(form)));
			}
			case Action.Continue _ -> continueFromCopy(true, (_) -> {
			});
		}
	}

	private void resume() {
		if (this.state instanceof Suspended it) {
			it.replica().resume();
			this.host.resetConnections();
			enter(new Running(it.replica()));
		}
		else if (this.state instanceof Resuming) {
			enter(new Running(this.incarnations.startStored()));
		}
	}

	/**
	 * Wait for discovery. A member that is its directory keeps its ID meanwhile.
	 */
	private void waitFor(Condition.Discovering condition) {
		if (this.state instanceof Resuming) {
			enterOrUpdate(new Resuming(condition));
		}
		else if (!this.source.addressConfersId() && this.state instanceof WithReplica it
				&& this.source.discovery().hasState(report())) {
			it.replica().suspend(condition);
		}
		else {
			leave(IncarnationEnd.REDIRECTED);
			enterOrUpdate(new Discovering(condition));
		}
	}

	/**
	 * Stop the replica in favor of another group. If the settings let groups continue,
	 * only suspend it, and leave it to discovery whether it ever resumes.
	 */
	private void yieldTo(Condition.Yielded condition) {
		if (this.incarnations.options().policy().continues() && this.state instanceof WithReplica it) {
			it.replica().suspend(condition);
		}
		else if (this.state instanceof Resuming) {
			this.source.yieldBeforeStart(condition).ifPresent(this::enter);
		}
		else {
			stop(condition);
		}
	}

	/**
	 * Force a recovery, which starts a new group from the running replica's state. If no
	 * replica is running, use the state that an earlier incarnation left in memory,
	 * provided that discovery has found it to be the most recent one.
	 * @see ForcedRecoveryControl#request
	 */
	public void forceRecovery(Set<Integer> gone, Consumer<ForcedRecoveryOutcome> requester) {
		Findings findings = this.source.findings();
		if (!findings.ahead().isEmpty()) {
			requester.accept(
					new ForcedRecoveryOutcome.Refused(ForcedRecoveryOutcome.Reason.MORE_RECENT_LOG, findings.ahead()));
		}
		else if (this.state instanceof WithReplica it) {
			it.replica().forcedRecovery().request(gone, requester);
		}
		else if (!waitsWithBestCopy()) {
			requester.accept(new ForcedRecoveryOutcome.Refused(ForcedRecoveryOutcome.Reason.NOT_RUNNING));
		}
		else if (findings.awaited().stream().allMatch((replica) -> gone.contains(replica.memberId()))) {
			continueFromCopy(false, requester);
		}
		else {
			requester
				.accept(new ForcedRecoveryOutcome.Refused(ForcedRecoveryOutcome.Reason.SILENT, findings.awaited()));
		}
	}

	private boolean waitsWithBestCopy() {
		return this.state instanceof Discovering it && it.condition().reason() == Condition.Discovering.Reason.RETAINED;
	}

	private void continueFromCopy(boolean automatic, Consumer<ForcedRecoveryOutcome> requester) {
		leave(IncarnationEnd.REDIRECTED);
		Retained copy = this.source.discovery().continueFromCopy(this.time.monotonicNanos());
		enter(new Running(this.incarnations.startFromCopy(copy, automatic, requester)));
	}

	/**
	 * Record that the application has been ready.
	 */
	public void onReady() {
		this.incarnations.announce(Lifecycle.ELIGIBLE);
	}

	/**
	 * Record whether the application can read the applied state. While it refuses that
	 * state, the replica is as ineligible as before {@link #onReady()}.
	 */
	public void onStateChecked(StateCheck check) {
		this.incarnations.onStateChecked(check);
	}

	/**
	 * Record that the application is about to stop. With discovery, the next round should
	 * follow at once.
	 */
	public void onStopping() {
		this.incarnations.announce(this.source.beginShutdown(this.time.monotonicNanos()));
	}

	/**
	 * Stop the replica, if there is one. Depending on the condition, an operator can
	 * still {@link #repair()} it.
	 */
	public void stop(Condition condition) {
		switch (this.state) {
			case Active it -> it.replica().stop(condition);
			case Suspended(var replica) -> {
				replica.stop(condition);
				onStopped(replica);
			}
			case AwaitingRepair(var replica) -> enter(new Stopped(replica, condition));
			case Outside _, Stopped _ -> {
			}
		}
	}

	/**
	 * Give up the state of a replica that awaits repair, and obtain it from the group. A
	 * directory is set aside, and only if a group with a quorum answers.
	 * @return the result, which is complete within a few seconds
	 */
	public CompletableFuture<RepairResult> repair() {
		if (this.repair != null) {
			return this.repair.result();
		}
		if (!awaitsRepair()) {
			return CompletableFuture.completedFuture(RepairResult.NOT_NEEDED);
		}
		if (!this.storage.isDurable()) {
			leave(IncarnationEnd.REPAIRED);
			enter(this.source.afterRepair(this.incarnations));
			return CompletableFuture.completedFuture(RepairResult.DISCARDED);
		}
		List<String> addresses = this.source.repairTargets(report());
		this.repair = new RepairRequest(this.host.connect(addresses), this.time, this.incarnations.newProcessId());
		return this.repair.result();
	}

	private boolean awaitsRepair() {
		return !(this.state instanceof Stopped) && ReplicaReports.isRepairable(report());
	}

	private RepairResult finishRepair(RepairRequest request) {
		this.repair = null;
		this.host.disconnect();
		RepairResult refusal = awaitsRepair() ? request.refusal(this.storage.setAside()) : RepairResult.NOT_NEEDED;
		if (refusal != null) {
			return refusal;
		}
		leave(IncarnationEnd.REPAIRED);
		String path = this.storage.setAside(now());
		enterOrUpdate(this.source.afterRepair(this.incarnations));
		return RepairResult.setAside(path);
	}

	/**
	 * Start or end an incarnation if the latest input requires it. Call this before the
	 * next input, which may be addressed to the incarnation that has ended.
	 */
	public void proceed() {
		RepairRequest request = this.repair;
		if (request != null && request.hasEnded()) {
			request.result().complete(finishRepair(request));
		}
		if (this.state instanceof Active it) {
			proceed(it.replica());
		}
		else if (this.state instanceof Joining it && it.joiner().joined() != null) {
			Joiner.Joined joined = it.joiner().joined();
			this.host.disconnect();
			if (this.source.accepts(joined.location())) {
				this.storage.releaseTo(joined.location(), now());
				startIn(joined.location(), joined.memberId(), it.joiner().processId());
			}
			else {
				enter(new Discovering(Condition.Discovering.STARTED));
			}
		}
	}

	private void proceed(Replica current) {
		this.incarnations.updateGroup();
		this.hasServed |= current.status() == Status.NORMAL && current.isMember();
		if (current.status() == Status.NORMAL) {
			this.source.onNormal();
		}
		switch (current.ending()) {
			case null -> {
				if (current.status() == Status.RETIRED && this.source.mayJoin() && !this.hasServed) {
					// The replica learned that it had been removed before it ever served.
					// Such a process was started in order to be a member, so ask for
					// admission again
					rejoin();
				}
			}
			case Ending.Recovered(var successor) -> {
				leave(IncarnationEnd.RECOVERED);
				enter(new Running(this.incarnations.startSuccessor(successor)));
			}
			case Ending.Readmitted(var location) when !this.source.addressConfersId() -> rejoinFor(location);
			case Ending.Relocated(var location) when !this.source.addressConfersId() -> rejoinFor(location);
			case Ending.Readmitted(var location) ->
				restartIn(location, this.incarnations.memberId(), IncarnationEnd.READMITTED);
			case Ending.Relocated(var location) -> relocate(current, location);
		}
		if (replica() == current && current.status() == Status.STOPPED) {
			onStopped(current);
		}
	}

	private void relocate(Replica current, GroupLocation location) {
		Configuration members = location.membership().configuration();
		Optional<Member> listed = members.members()
			.stream()
			.filter((it) -> it.address().equals(this.host.address()))
			.findFirst()
			.or(() -> Optional.ofNullable(members.member(this.incarnations.memberId())));
		if (listed.isPresent()) {
			restartIn(location, listed.get().memberId(), IncarnationEnd.RELOCATED);
		}
		else if (this.source.mayJoin()) {
			rejoin();
		}
		else {
			enterOrUpdate(new Removed(current, members));
		}
	}

	private void restartIn(GroupLocation location, int memberId, IncarnationEnd transition) {
		leave(transition);
		startIn(location, memberId, this.incarnations.newProcessId());
	}

	private void startIn(GroupLocation location, int memberId, UUID processId) {
		enter(new Running(this.incarnations.startIn(location, memberId, processId, this.source::openStorage)));
	}

	private void rejoin() {
		leave(IncarnationEnd.REMOVED);
		enter(this.source.locate(this.incarnations, this.incarnations.newProcessId()));
	}

	private void rejoinFor(GroupLocation location) {
		rejoin();
		this.storage.leaveFor(location, now());
	}

	private void onStopped(Replica replica) {
		if (replica.isSuspended()) {
			this.host.resetConnections();
			enter(new Suspended(replica));
		}
		else if (ReplicaReports.isRepairable(replica.report())) {
			this.storage.fenceIfReplaced(replica.report().condition());
			this.host.closeReplica();
			this.host.resetConnections();
			enter(new AwaitingRepair(replica));
		}
		else {
			enter(new Stopped(replica, null));
		}
	}

	/**
	 * End the attempt to join or the incarnation. The caller then enters the next state.
	 */
	private void leave(IncarnationEnd transition) {
		switch (this.state) {
			case Created _, Discovering _ -> {
			}
			case Joining _ -> this.host.disconnect();
			case Resuming _, Fenced _ -> this.incarnations.end(transition, this.source::releaseStorage);
			case WithReplica it -> {
				this.host.onLeaving(transition);
				this.source.onLeaving(it.replica(), transition, this.time.monotonicNanos());
				if (!(it instanceof AwaitingRepair)) {
					it.replica().stop(new Condition.Recovering(Condition.Recovering.Phase.NEW_INCARNATION));
					this.host.closeReplica();
				}
				this.hasServed = false;
				this.incarnations.end(transition, this.source::releaseStorage);
			}
		}
	}

	private NodeState joining(List<String> discovered) {
		return new Joining(
				this.incarnations.join(discovered, this.incarnations.newProcessId(), !this.source.addressConfersId()));
	}

	private void enter(NodeState next) {
		NodeState.Edge edge = this.state.edgeTo(next);
		this.state = next;
		this.host.onEntered(edge);
	}

	/**
	 * Enter a state, or only replace its details if the node is already in it.
	 */
	private void enterOrUpdate(NodeState next) {
		if (next.getClass() == this.state.getClass()) {
			this.state = next;
		}
		else {
			enter(next);
		}
	}

	private Instant now() {
		return Instant.ofEpochSecond(0, this.time.wallClockNanos());
	}

}
