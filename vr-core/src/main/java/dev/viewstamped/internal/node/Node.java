package dev.viewstamped.internal.node;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.client.Joiner;
import dev.viewstamped.internal.protocol.discovery.Decision;
import dev.viewstamped.internal.protocol.discovery.Discoverer;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.port.Ending;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.RecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.StartOptions;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a process that runs a replica. It finds and joins a group, and
 * runs one incarnation after the other. The first resumes from the state that an earlier
 * process has left, and each {@link Transition} starts another. Not in the paper, which
 * leaves this to an operator.
 * <p>
 * It is deterministic and not thread-safe. Its host passes input to the
 * {@link #replica()}, and calls {@link #proceed()} after each.
 */
public final class Node {

	/**
	 * How long a suspended replica, which has yielded to another group, delays its
	 * shutdown. It sends no pings, so the other instances need this time to learn of the
	 * shutdown from their discovery probes.
	 */
	private static final long SUSPENDED_DRAIN_NANOS = 8_000_000_000L;

	/** The member ID of a process that has none. */
	public static final int NO_MEMBER = -1;

	private final NodeHost host;

	private final NodeStorage storage;

	private final boolean mayJoin;

	private final @Nullable Discoverer discoverer;

	private final Time time;

	private final RandomGenerator random;

	private State state = State.DISCOVERING;

	private ReplicaOptions options;

	private int memberId;

	private Lifecycle lifecycle = Lifecycle.STARTING;

	/**
	 * Whether this process completed a forced recovery while it was shutting down. It
	 * then waits for other instances to join the new group and fetch the state.
	 */
	private boolean expectsOthers;

	private Condition.Discovering discovering = Condition.Discovering.STARTED;

	private @Nullable Joiner joiner;

	private @Nullable Replica replica;

	/** Whether the current incarnation has ever served as a member. */
	private boolean hasServed;

	/**
	 * The state of an earlier incarnation, kept in memory in case no other replica has
	 * state. It is dropped once a later incarnation reaches normal status.
	 */
	private Replica.@Nullable Retained retained;

	/** When the application announced its stop. */
	private long stoppingNanos;

	/**
	 * A second failure that occurred while the stopped replica was waiting for an
	 * operator's repair. If it is set, a repair is no longer possible.
	 */
	private @Nullable Condition failure;

	/**
	 * The configuration that no longer lists this replica. Set only if the settings do
	 * not allow the process to join again.
	 */
	private @Nullable Configuration removedFrom;

	/**
	 * Create a node that has not been started.
	 * @param options the settings. Without a member ID, their configuration is a
	 * placeholder that lists only this process
	 * @param memberId the configured member ID, or {@link #NO_MEMBER} if the process may
	 * join, and the disk or the group supplies it
	 * @param mayJoin whether the process asks a group that does not list it for admission
	 * @param discoverer finds the group, or {@code null} if its addresses are configured
	 * @param random the source of process IDs
	 */
	public Node(ReplicaOptions options, int memberId, boolean mayJoin, @Nullable Discoverer discoverer,
			NodeStorage storage, NodeHost host, Time time, RandomGenerator random) {

		this.options = options;
		this.memberId = memberId;
		this.mayJoin = mayJoin;
		this.discoverer = discoverer;
		this.storage = storage;
		this.host = host;
		this.time = time;
		this.random = random;
	}

	/**
	 * Start the replica with the member ID from the settings or the disk. If there is
	 * none, look for the group.
	 */
	public void start() {
		if (this.memberId != NO_MEMBER) {
			run(this.options.start(), Replica::start);
		}
		else if (!resume()) {
			this.storage.close();
			locate(this.options.start().processId());
		}
	}

	private boolean resume() {
		int former = this.storage.formerMember();
		if (former == NO_MEMBER) {
			return false;
		}
		if (this.discoverer != null) {
			this.discoverer.onState();
		}
		StoredState stored = this.storage.current().readAhead();
		if (stored == null) {
			// The state on disk is unreadable. With discovery, try to salvage it. Without
			// discovery, return false so that the process joins through the configured
			// addresses
			return this.discoverer != null && resumeDamaged(former, this.discoverer);
		}
		if (!canResumeAs(former, stored.persistentState())) {
			return false;
		}
		runAmong(stored.persistentState().configuration(), former, this.options.start().processId(), false);
		return true;
	}

	/**
	 * Start a replica without state under the member ID of a damaged disk, so that a
	 * forced recovery can salvage that disk. It starts in the first epoch, like a
	 * configured member, and learns of any later epoch from the others.
	 */
	private boolean resumeDamaged(int former, Discoverer decider) {
		StoredState remains = this.options.kind().isWitness() ? null : this.storage.current().salvage();
		if (remains == null || !canResumeAs(former, remains.persistentState())) {
			return false;
		}
		decider.onDamagedDisk();
		runAmong(new Configuration(0, remains.persistentState().configuration().members()), former,
				this.options.start().processId(), false);
		return true;
	}

	private boolean canResumeAs(int id, PersistentState stored) {
		Member member = stored.configuration().member(id);
		if (member != null && this.discoverer != null && !this.host.adoptAddress(member.address())) {
			this.discoverer.onMoved(stored.groupId(), member.address());
			return false;
		}
		return member != null;
	}

	public State state() {
		return this.state;
	}

	/**
	 * Return the current incarnation, which may have stopped, or {@code null} while the
	 * node discovers or joins.
	 */
	public @Nullable Replica replica() {
		return this.replica;
	}

	public ReplicaReport report() {
		if (this.replica == null) {
			return ReplicaReports.notJoined(this.host.address(),
					(this.joiner != null) ? this.joiner.waitingFor() : this.discovering, this.options);
		}
		ReplicaReport report = this.replica.report();
		if (this.failure != null) {
			return report.outOfGroup(Status.STOPPED, 1, this.failure);
		}
		return (this.removedFrom != null && report.status() != Status.STOPPED) ? report.outOfGroup(Status.RETIRED,
				report.quorum().reachable(), new Condition.NotAMember(this.host.address(), this.removedFrom)) : report;
	}

	/**
	 * Return whether the group has moved on without this process, which cannot join again
	 * by itself.
	 */
	public boolean isRemoved() {
		return this.removedFrom != null;
	}

	/**
	 * Run the timers. Call this every few milliseconds, unless the replica is idle.
	 */
	public void tick() {
		if (this.replica != null) {
			this.replica.tick();
		}
		else if (this.joiner != null) {
			this.joiner.tick();
		}
	}

	public void onReply(int target, ClientMessage message) {
		if (this.joiner != null) {
			this.joiner.onMessage(target, message);
		}
	}

	/**
	 * Handle a finished round of discovery.
	 * @param mayBootstrap whether the settings and the platform (such as a Kubernetes
	 * ConfigMap) allow forming a new group
	 */
	public void onRound(Round round, boolean mayBootstrap) {
		Discoverer decider = Objects.requireNonNull(this.discoverer);
		if (this.lifecycle.isStopping()) {
			// A stopping instance neither forms nor joins a group
			if (!this.expectsOthers && !decider.mayHaveStartingInstance(round)) {
				announce(Lifecycle.STOPPING_LAST);
			}
			if (isSuspended() && this.time.monotonicNanos() - this.stoppingNanos > SUSPENDED_DRAIN_NANOS) {
				stop(Objects.requireNonNull(report().condition()));
			}
		}
		else if (this.state != State.STOPPED) {
			decider.onVoters((this.replica != null) ? this.replica.recoveryVoters() : List.of());
			follow(decider.decide(round, (this.replica != null) ? report() : null, mayBootstrap,
					this.time.monotonicNanos()));
		}
		if (this.replica != null) {
			boolean current = !this.lifecycle.isStopping();
			this.replica.onDiscovered(current ? decider.findings().vanished() : Set.of(),
					current ? decider.findings().ahead() : List.of());
		}
	}

	public void follow(@Nullable Decision decision) {
		if (decision instanceof Decision.Yield it) {
			yieldTo(it.condition());
		}
		else if (decision instanceof Decision.Resume && isSuspended()) {
			Objects.requireNonNull(this.replica).resume();
			this.host.resetConnections();
			enter(State.RUNNING);
		}
		else if (decision instanceof Decision.Continue) {
			continueGroup(true, (outcome) -> {
			});
		}
		else if (decision instanceof Decision.Wait it) {
			this.discovering = it.condition();
			if (this.state != State.DISCOVERING) {
				leave(Transition.REDIRECTED);
				enter(State.DISCOVERING);
			}
		}
		else if (decision instanceof Decision.Join it) {
			leave(Transition.REDIRECTED);
			join(it.seeds(), newProcessId());
		}
		else if (decision instanceof Decision.Form it) {
			leave(Transition.REDIRECTED);
			this.storage.openEmpty(it.memberId());
			this.options = this.options
				.withAutopilot(Objects.requireNonNull(this.options.autopilot()).withProvisional(it.provisional()));
			runAmong(it.founders(), it.memberId(), newProcessId(), true);
		}
	}

	/**
	 * Stop the replica in favor of another group, or only suspend it if it may resume.
	 */
	private void yieldTo(Condition.Yielded condition) {
		if (Objects.requireNonNull(this.discoverer).continues()) {
			Objects.requireNonNull(this.replica).suspend(condition);
		}
		else {
			stop(condition);
		}
	}

	private boolean isSuspended() {
		return this.replica != null && this.replica.isSuspended();
	}

	/**
	 * Force a recovery, which starts a new group from the running replica's state. If no
	 * replica is running, use the state that an earlier incarnation left in memory.
	 * @see Replica#forceRecovery
	 */
	public void forceRecovery(Set<Integer> gone, Consumer<RecoveryOutcome> requester) {
		List<Member> ahead = (this.discoverer != null) ? this.discoverer.findings().ahead() : List.of();
		if (!ahead.isEmpty()) {
			requester.accept(new RecoveryOutcome.Refused(RecoveryOutcome.Reason.MORE_RECENT_LOG, ahead));
		}
		else if (this.replica != null) {
			this.replica.forceRecovery(gone, requester);
		}
		else if (this.discoverer == null || this.state != State.DISCOVERING
				|| this.discovering.reason() != Condition.Discovering.Reason.RETAINED) {
			requester.accept(new RecoveryOutcome.Refused(RecoveryOutcome.Reason.NOT_RUNNING));
		}
		else if (this.discoverer.findings().awaited().stream().allMatch((it) -> gone.contains(it.memberId()))) {
			continueGroup(false, requester);
		}
		else {
			requester.accept(
					new RecoveryOutcome.Refused(RecoveryOutcome.Reason.SILENT, this.discoverer.findings().awaited()));
		}
	}

	private void continueGroup(boolean automatic, Consumer<RecoveryOutcome> requester) {
		leave(Transition.REDIRECTED);
		Objects.requireNonNull(this.discoverer).onContinuing();
		Replica.Retained copy = Objects.requireNonNull(this.retained);
		UUID processId = newProcessId();
		assumeIdentity(0, processId);
		run(new StartOptions(0, processId, new Configuration(0, List.of(new Member(0, this.host.address()))), false),
				(founder) -> founder.start(copy, automatic, requester));
	}

	private void retain(Replica.@Nullable Retained copy) {
		this.retained = copy;
		Objects.requireNonNull(this.discoverer).onRetained((copy != null) ? copy.position() : null);
	}

	/**
	 * Record that the application has been ready.
	 */
	public void onReady() {
		announce(Lifecycle.ELIGIBLE);
	}

	/**
	 * Record that the application is about to stop. With discovery, the next round should
	 * follow at once.
	 */
	public void onStopping() {
		this.stoppingNanos = this.time.monotonicNanos();
		if (this.discoverer != null) {
			this.discoverer.onStopping();
		}
		announce((this.discoverer != null) ? Lifecycle.STOPPING : Lifecycle.STOPPING_LAST);
	}

	/**
	 * Advance the application's lifecycle stage, for this and all later incarnations.
	 */
	private void announce(Lifecycle next) {
		if (next.compareTo(this.lifecycle) > 0) {
			this.lifecycle = next;
			if (this.replica != null) {
				this.replica.announce(next);
			}
		}
	}

	/**
	 * Stop the replica, if there is one. Depending on the condition, an operator can
	 * still {@link #repair()} it.
	 */
	public void stop(Condition condition) {
		if (this.state == State.RUNNING || isSuspended()) {
			Objects.requireNonNull(this.replica).stop(condition);
			if (this.state == State.AWAITING_REPAIR) {
				onStopped();
			}
		}
		else if (this.state == State.AWAITING_REPAIR) {
			this.failure = condition;
			enter(State.STOPPED);
		}
	}

	/**
	 * Give up the state of a replica that awaits repair, and obtain it from the group.
	 */
	public void repair() {
		if (this.state != State.AWAITING_REPAIR) {
			return;
		}
		leave(Transition.REPAIRED);
		if (this.discoverer != null) {
			// Discover the group again, because the old one may have yielded to another
			this.discoverer.onRepaired();
			dropIdentity();
			locate(newProcessId());
		}
		else {
			this.storage.open(this.memberId);
			run(this.options.start().next(newProcessId()), Replica::start);
		}
	}

	/**
	 * Start or end an incarnation if the latest input requires it. Call this before the
	 * next input, which may be addressed to the incarnation that has ended.
	 */
	public void proceed() {
		if (this.state == State.RUNNING) {
			proceed(Objects.requireNonNull(this.replica));
		}
		else if (this.joiner != null && this.joiner.joined() != null) {
			Joiner.Joined joined = this.joiner.joined();
			UUID processId = this.joiner.processId();
			stopJoining();
			runIn(joined.location(), joined.memberId(), processId);
		}
	}

	private void proceed(Replica current) {

		this.hasServed |= current.status() == Status.NORMAL && current.isMember();
		if (this.retained != null && current.status() == Status.NORMAL) {
			retain(null);
		}
		Ending ending = current.ending();
		if (ending instanceof Ending.Recovered it) {
			leave(Transition.RECOVERED);
			// If the application is shutting down, delay its exit so that the other
			// replicas can join the new group and fetch the state
			if (this.lifecycle.isStopping()) {
				this.expectsOthers = true;
				this.lifecycle = Lifecycle.STOPPING;
			}
			run(this.options.start().inGroup(it.successor().location(), this.memberId, newProcessId()),
					(founder) -> founder.start(it.successor()));
		}
		else if (ending instanceof Ending.Readmitted it) {
			leave(Transition.READMITTED);
			runIn(it.location(), this.memberId, newProcessId());
		}
		else if (ending instanceof Ending.Relocated it) {
			relocate(it.location());
		}
		else if (current.status() == Status.RETIRED && this.mayJoin && !this.hasServed) {
			// The replica learned that it had been removed before it ever served. Such a
			// process was started in order to be a member, so ask for admission again
			rejoin();
		}
		if (this.replica == current && current.status() == Status.STOPPED) {
			onStopped();
		}
	}

	private void relocate(GroupLocation location) {
		Configuration members = location.membership().configuration();
		int id = members.contains(this.memberId) ? this.memberId : idAtOwnAddress(members);
		if (id != NO_MEMBER) {
			leave(Transition.RELOCATED);
			runIn(location, id, newProcessId());
		}
		else if (this.mayJoin) {
			rejoin();
		}
		else {
			this.removedFrom = members;
		}
	}

	private int idAtOwnAddress(Configuration members) {
		return members.members()
			.stream()
			.filter((member) -> member.address().equals(this.host.address()))
			.mapToInt(Member::memberId)
			.findFirst()
			.orElse(NO_MEMBER);
	}

	private void rejoin() {
		leave(Transition.REMOVED);
		locate(newProcessId());
	}

	private void onStopped() {
		if (ReplicaReports.isRepairable(report())) {
			if (!isSuspended()) {
				this.host.closeReplica();
			}
			this.host.resetConnections();
			enter(State.AWAITING_REPAIR);
		}
		else {
			enter(State.STOPPED);
		}
	}

	/**
	 * End the current incarnation or the attempt to join.
	 */
	private void leave(Transition transition) {
		stopJoining();
		if (this.replica == null) {
			return;
		}
		this.host.onLeaving(transition);
		if (this.discoverer != null) {
			this.discoverer.onEnding(this.replica.report(), this.time.monotonicNanos());
		}
		Replica.Retained copy = (transition.retainsState() && this.discoverer != null && this.discoverer.continues())
				? this.replica.retain() : null;
		if (copy != null) {
			retain(copy);
		}
		if (this.state == State.RUNNING || isSuspended()) {
			this.replica.stop(new Condition.Recovering(Phase.NEW_INCARNATION));
			this.host.closeReplica();
		}
		this.replica = null;
		this.removedFrom = null;
		if (transition.discardsState()) {
			if (this.options.autopilot() != null) {
				this.storage.setAside();
			}
			this.storage.discard();
			this.host.resetConnections();
		}
		if (transition.dropsIdentity()) {
			dropIdentity();
		}
	}

	private void locate(UUID processId) {
		if (this.discoverer != null) {
			this.discoverer.onLeft();
			this.discovering = Condition.Discovering.STARTED;
			enter(State.DISCOVERING);
		}
		else {
			join(List.of(), processId);
		}
	}

	private void join(List<String> discovered, UUID processId) {
		this.joiner = new Joiner(this.host.connect(discovered), this.time, this.random, this.host.address(), processId);
		enter(State.JOINING);
	}

	private void stopJoining() {
		if (this.joiner != null) {
			this.joiner = null;
			this.host.disconnect();
		}
	}

	private void runIn(GroupLocation location, int id, UUID processId) {
		assumeIdentity(id, processId);
		if (this.options.autopilot() != null && this.storage.storedMember() != id) {
			this.storage.setAside();
		}
		this.storage.openIn(location, id);
		setPeers(Stream.concat(location.membership().configuration().members().stream(),
				location.membership()
					.standbys()
					.stream()
					.map((standby) -> new Member(standby.memberId(), standby.address()))));
		run(this.options.start().inGroup(location, id, processId), Replica::start);
	}

	private void runAmong(Configuration members, int id, UUID processId, boolean founder) {
		assumeIdentity(id, processId);
		setPeers(members.members().stream());
		run(new StartOptions(id, processId, members, founder), Replica::start);
	}

	private void run(StartOptions incarnation, Consumer<Replica> start) {
		this.options = this.options.withStart(incarnation);
		this.hasServed = false;
		Replica started = this.host.openReplica(this.options, this.storage.current());
		this.replica = started;
		started.announce(this.lifecycle);
		start.accept(started);
		enter(State.RUNNING);
	}

	private void enter(State next) {
		this.state = next;
		this.host.onEntered(next);
	}

	private void dropIdentity() {
		assumeIdentity(NO_MEMBER, newProcessId());
		this.host.setPeers(List.of());
	}

	private void assumeIdentity(int id, UUID processId) {
		if (this.memberId != id) {
			this.memberId = id;
			this.host.assumeIdentity(id, processId);
		}
	}

	private void setPeers(Stream<Member> replicas) {
		this.host.setPeers(replicas.filter((other) -> other.memberId() != this.memberId)
			.sorted(Comparator.comparingInt(Member::memberId))
			.toList());
	}

	private UUID newProcessId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	/**
	 * The states of a node.
	 */
	public enum State {

		/** The node runs no replica, and waits for discovery to find or form a group. */
		DISCOVERING,

		/** The node is asking a group for a member ID. */
		JOINING,

		/** The node runs a member or a standby. */
		RUNNING,

		/**
		 * The replica has stopped, and keeps its state until it is repaired or resumes.
		 */
		AWAITING_REPAIR,

		/** The replica has stopped, and only a new process can replace it. */
		STOPPED

	}

}
