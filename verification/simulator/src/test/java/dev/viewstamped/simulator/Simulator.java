package dev.viewstamped.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.check.CanonicalLog;
import dev.viewstamped.simulator.check.Convergence;
import dev.viewstamped.simulator.check.Convergence.Excuse;
import dev.viewstamped.simulator.check.Convergence.Shortfall;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.StateChecker;
import dev.viewstamped.simulator.fault.BackupTaker;
import dev.viewstamped.simulator.fault.FaultInjector;
import dev.viewstamped.simulator.fault.Operator;
import dev.viewstamped.simulator.fault.QuorumChanges;
import dev.viewstamped.simulator.fault.Rollout;
import dev.viewstamped.simulator.history.HistoryChecker;
import dev.viewstamped.simulator.history.HistorySample;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.network.UnknownPeers;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * One simulation of a group, its clients and their faults, determined by a seed. All
 * invariants are checked after every step of every replica.
 * <p>
 * After the group has converged, a machine can still become a member (L6), every healed
 * member truncates its log (L7), each client gets a new command executed (L8), and all
 * timers and locks are served (L9).
 */
public final class Simulator {

	private static final long MILLI = 1_000_000L;

	private static final long CHECK_NANOS = 10 * MILLI;

	private static final long CONVERGENCE_TIMEOUTS = 60;

	/**
	 * The number of page responses in a transfer. Each one is a background task on the
	 * member that serves it.
	 */
	private static final int RESPONSES_PER_TRANSFER = 250;

	private static final int SEEDS_PER_SEARCH = 10;

	private static final int SEEDS_PER_TRUNCATION_CHECK = 5;

	private static final int SEEDS_PER_LAST_CHANGE = 2;

	private static final int SEEDS_PER_IDLE_START = 7;

	private final SimulatorOptions options;

	private final SimulatedTime time = new SimulatedTime();

	private final EventQueue events = new EventQueue(this.time);

	private final EventLog log;

	private final StateChecker checker;

	private final HistoryChecker history;

	private final Cluster cluster;

	private final Workload workload;

	private final FaultInjector faults;

	private final Operator operator;

	private final Rollout rollout;

	private final QuorumChanges quorumChanges;

	private final BackupTaker backups;

	private final HistorySample sample = new HistorySample();

	private final Convergence convergence;

	private @Nullable Excuse excuse;

	/**
	 * Create a run.
	 * @param options the options of the run
	 * @param printing whether to print every event
	 */
	public Simulator(SimulatorOptions options, boolean printing) {
		SplittableRandom random = new SplittableRandom(options.seed() ^ 0x5EED);
		this.options = options;
		this.log = new EventLog(this.time, printing);
		this.history = new HistoryChecker(this::canon, isSearched() ? this.sample : null);
		this.checker = new StateChecker(this.history,
				new StateChecker.Limits(options.maxRequestsInFlight(), options.maxSessions()), options.ballast());
		this.cluster = new Cluster(options, random.split(), this.time, this.events, this.log, this.checker);
		if (options.restores()) {
			this.checker.inherit(this.cluster.backup().commands());
			this.sample.inherit(this.cluster.backup().commands());
		}
		this.workload = new Workload(this.cluster, this.history, this.time, random.split());
		this.faults = new FaultInjector(this.cluster, this.workload, random.split());
		this.operator = new Operator(this.cluster, new SplittableRandom(options.seed() * 47));
		this.rollout = new Rollout(this.cluster, this.faults);
		this.quorumChanges = new QuorumChanges(this.cluster, this.operator);
		this.backups = new BackupTaker(this.cluster);
		this.convergence = new Convergence(this.cluster, this.history);
	}

	/**
	 * Perform the entire run: bootstrap, faults and convergence.
	 */
	SimulatorReport run() {
		checked(() -> {
			start();
			if (this.options.faultsDuringBootstrap()) {
				this.faults.start();
			}
			else {
				until("L1-LIVENESS", "the group is formed",
						() -> this.cluster.count(SimulatedReplica::isNormal) == this.options.replicas(),
						timeouts(CONVERGENCE_TIMEOUTS));
				if (this.options.seed() % SEEDS_PER_IDLE_START == 5) {
					// The replicas sleep between the calls
					this.workload.callEvery(timeouts(1));
					runFor(timeouts(3));
				}
				if (this.options.seed() % SEEDS_PER_IDLE_START == 3) {
					// The first faults meet an idle group
					runFor(timeouts(1));
					this.workload.pauseFor(timeouts(6));
					runFor(timeouts(3));
				}
				this.faults.start();
			}
			if (this.options.operatorNanos() > 0) {
				this.operator.start(this.options.operatorNanos());
			}
			this.rollout.start();
			this.quorumChanges.start();
			this.backups.start();
			runFor(this.options.faultNanos());
			this.operator.stop();
			this.rollout.stop();
			this.quorumChanges.stop();
			this.faults.stop();
			awaitConvergence();
			if (this.excuse == null) {
				until("L9-LIVENESS-ALARMS", "all alarms have fired", this.cluster.checker().alarms()::nonePending,
						timeouts(CONVERGENCE_TIMEOUTS));
				until("L9-LIVENESS-LOCKS", "every lock request was granted", this.cluster.checker().locks()::areFree,
						timeouts(CONVERGENCE_TIMEOUTS));
				if (this.options.runsMaps()) {
					awaitBackgroundWork();
				}
				serve();
				if (this.options.seed() % SEEDS_PER_TRUNCATION_CHECK == 0) {
					awaitLogTruncation();
				}
				if (this.options.operatorNanos() > 0 && this.options.seed() % SEEDS_PER_LAST_CHANGE == 0) {
					reconfigureWithoutFaults();
				}
			}
			this.sample.check();
		});
		return report();
	}

	/**
	 * Start all replicas and clients.
	 */
	public void start() {
		this.cluster.replicas().forEach(this.faults::restart);
		this.workload.start();
		new UnknownPeers(this.cluster).watch();
	}

	/**
	 * Stop all faults and check that the group converges in bounded time.
	 */
	public void converge() {
		this.faults.stop();
		awaitConvergence();
		InvariantViolation.check(this.excuse == null, "LIVENESS", "the group may not stabilize: %s", this.excuse);
	}

	/**
	 * Return the reason why the group was not required to converge.
	 * @return the reason, or {@code null} if it converged
	 */
	public @Nullable Excuse excuse() {
		return this.excuse;
	}

	private void awaitConvergence() {
		long view = this.cluster.maxView();
		this.cluster.maps().stop();
		runFor(timeouts(2));
		this.workload.stop();
		this.cluster.checker().alarms().stop();

		if (reaches(this.convergence::shortfall)) {
			this.convergence.checkViews(this.cluster.maxView() - view);
		}
	}

	private void awaitBackgroundWork() {
		InvariantViolation.check(reaches(this.cluster.maps()::shortfall), "LIVENESS",
				"the group has lost its state: %s", this.excuse);
	}

	/**
	 * Check that clients are served, even while members outside the healed quorum cannot
	 * receive, cannot send, or are only partly connected.
	 */
	public void serve() {
		until("L8-LIVENESS-PROGRESS", "each client completes a command", this.workload::allAreServed,
				timeouts(CONVERGENCE_TIMEOUTS));
	}

	/**
	 * Check that every log is eventually truncated past its current end while clients
	 * keep writing.
	 */
	void awaitLogTruncation() {
		if (this.options.takesCheckpoints()) {
			long last = this.cluster.healed().requiredToConverge().get(0).cachedReport().opNumber();
			this.workload.resume();
			until("L7-LIVENESS-LOG-IS-CUT", "the logs start after op " + last, () -> this.cluster.healed()
				.requiredToConverge()
				.stream()
				.filter((replica) -> replica.keepsState()
						|| this.cluster.healed().countWithState() >= this.cluster.quorums().replication())
				.allMatch((replica) -> replica.isUp() && replica.cachedReport().statistics().firstOpNumber() > last),
					timeouts(CONVERGENCE_TIMEOUTS));
			this.workload.stop();
		}
	}

	/**
	 * Check that a reconfiguration succeeds without faults. A new machine joins and, once
	 * any previous reconfiguration is complete, becomes a member along with the healed
	 * members.
	 */
	void reconfigureWithoutFaults() {
		List<String> newcomers = new ArrayList<>(List.of(joinStandby()));
		while (healedMembers().size() + newcomers.size() < 4) {
			newcomers.add(joinStandby());
		}
		// An earlier request of the operator may have taken effect by now, and must
		// complete first
		long last = this.cluster.epochs().latest();
		if (last > 0) {
			awaitEpoch(last);
		}
		List<String> target = healedMembers();
		if (target.size() > 3) {
			target.remove(0);
		}
		target.addAll(newcomers);
		this.operator.insistOnReconfiguration(target);
		awaitEpoch(this.cluster.epochs().latest() + 1);
	}

	private void awaitEpoch(long epoch) {
		until("L6-LIVENESS-CHANGE", "epoch " + epoch + " is complete",
				() -> this.cluster.epochs().isChecked(epoch) && this.convergence.shortfall() == null,
				timeouts(CONVERGENCE_TIMEOUTS));
	}

	private List<String> healedMembers() {
		List<String> addresses = new ArrayList<>();
		for (SimulatedReplica member : this.cluster.healed().requiredToConverge()) {
			if (this.cluster.healed().core().contains(member)) {
				addresses.add(member.address());
			}
		}
		return addresses;
	}

	private String joinStandby() {
		String address = this.operator.newAddress();
		this.cluster.witnesses().setKind(address, MemberKind.FULL);
		this.cluster.join(address);
		until("L6-LIVENESS-JOINED", address + " is a standby", () -> {
			SimulatedReplica replica = this.cluster.at(address);
			return replica != null && this.operator.isStandby(replica);
		}, timeouts(CONVERGENCE_TIMEOUTS));
		return address;
	}

	private boolean reaches(Supplier<@Nullable Shortfall> goal) {
		long limitNanos = timeouts(CONVERGENCE_TIMEOUTS) + transferNanos();
		long limit = this.time.nowNanos() + limitNanos;
		Shortfall shortfall = goal.get();
		while (shortfall != null) {
			if (this.time.nowNanos() >= limit) {
				this.excuse = this.convergence.excuse();
				this.log.note("not " + shortfall + "; excuse: " + this.excuse);
				InvariantViolation.check(this.excuse != null, shortfall.property(), "not within %d ms: %s",
						limitNanos / MILLI, shortfall.detail());
				return false;
			}
			runFor(CHECK_NANOS);
			shortfall = goal.get();
		}
		return true;
	}

	public void runFor(long nanos) {
		long limit = this.time.nowNanos() + nanos;
		boolean more = true;
		while (more) {
			more = this.events.runNext(limit);
		}
	}

	/**
	 * Run until a condition holds.
	 * @param goal a description of the condition
	 * @param condition the condition
	 * @param limitNanos the time limit
	 */
	public void until(String goal, BooleanSupplier condition, long limitNanos) {
		until("LIVENESS", goal, condition, limitNanos);
	}

	private void until(String property, String goal, BooleanSupplier condition, long limitNanos) {
		long limit = this.time.nowNanos() + limitNanos;
		while (!condition.getAsBoolean()) {
			InvariantViolation.check(this.time.nowNanos() < limit, property,
					"not within %d ms: %s; pending calls %d; %s", limitNanos / MILLI, goal, this.history.pending(),
					this.convergence.shortfall());
			runFor(CHECK_NANOS);
		}
	}

	/**
	 * Return how long the recovering replicas may take to fetch the state if only one
	 * member can serve it.
	 */
	private long transferNanos() {
		long fetching = this.cluster
			.count((replica) -> replica.isUp() && replica.cachedReport().status() == Status.RECOVERING);
		return fetching * RESPONSES_PER_TRANSFER * this.options.backgroundNanos();
	}

	/**
	 * Run an action. If it fails, add the run, the step and the preceding events to the
	 * failure.
	 */
	public void checked(Runnable action) {
		try {
			action.run();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new SimulationFailure(this.options, this.log, this.time, ex);
		}
	}

	SimulatorReport report() {
		long digest = this.log.hash();
		long commits = 0;
		for (UUID groupId : this.cluster.normalGroups()) {
			commits += canon(groupId).size();
		}
		for (SimulatedReplica replica : this.cluster.replicas()) {
			digest = digest * 31 + replica.stateMachine().digest();
		}
		return new SimulatorReport(new TreeMap<>(Map.of(this.options.replicas(), 1)), this.log.steps(),
				this.cluster.packets().counts().byType(), this.faults.counts(), this.cluster.progress().counts(),
				this.cluster.maxView(), this.cluster.recoveries(), commits, this.history.commands(Outcome.OK),
				this.history.commands(Outcome.DID_NOT_HAPPEN), this.history.commands(Outcome.UNKNOWN),
				this.history.reads(Outcome.OK), this.time.nowNanos(), digest);
	}

	public long timeouts(long count) {
		return count * this.options.viewChangeTimeoutNanos();
	}

	public Convergence convergence() {
		return this.convergence;
	}

	public Cluster cluster() {
		return this.cluster;
	}

	public Workload workload() {
		return this.workload;
	}

	public FaultInjector faults() {
		return this.faults;
	}

	public Operator operator() {
		return this.operator;
	}

	public HistoryChecker history() {
		return this.history;
	}

	EventLog log() {
		return this.log;
	}

	private boolean isSearched() {
		return this.options.seed() % SEEDS_PER_SEARCH == 0;
	}

	private CanonicalLog canon(UUID groupId) {
		return this.checker.canon(groupId);
	}

}
