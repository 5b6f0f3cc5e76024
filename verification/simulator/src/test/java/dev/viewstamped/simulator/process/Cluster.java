package dev.viewstamped.simulator.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.check.Applied;
import dev.viewstamped.simulator.check.ClockStepChecker;
import dev.viewstamped.simulator.check.ExpectedQuorums;
import dev.viewstamped.simulator.check.GroupEpochs;
import dev.viewstamped.simulator.check.HealedReplicas;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.check.StateChecker;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.check.WitnessChecker;
import dev.viewstamped.simulator.fault.ActiveGroups;
import dev.viewstamped.simulator.fault.SimulatedBackup;
import dev.viewstamped.simulator.network.ClientConnections;
import dev.viewstamped.simulator.network.PacketSimulator;
import dev.viewstamped.simulator.workload.MapRun;
import org.jspecify.annotations.Nullable;

/**
 * The simulated replicas and the network that connects them.
 */
public final class Cluster {

	private final SimulatorOptions options;

	private final SplittableRandom random;

	private final SimulatedTime time;

	private final SplittableRandom newcomerRandom;

	private final EventQueue events;

	private final EventLog log;

	private final PacketSimulator packets;

	private final ClientConnections connections;

	private final StateChecker checker;

	private final List<SimulatedReplica> replicas = new ArrayList<>();

	private final Map<Integer, SimulatedReplica> byId = new TreeMap<>();

	private final List<ClusterProcess> newcomers = new ArrayList<>();

	private final Map<Long, Long> views = new TreeMap<>();

	private final ActiveGroups groups;

	private final Progress progress = new Progress();

	private final HealedReplicas healed = new HealedReplicas(this);

	private final Releases releases;

	private final SimulatedWitnesses witnesses;

	private final WitnessChecker witnessChecker = new WitnessChecker(this);

	private final ClockStepChecker clockStepChecker = new ClockStepChecker();

	private final @Nullable SimulatedBackup backup;

	private final MapRun maps = new MapRun(this);

	private final Map<Integer, String> addresses = new TreeMap<>();

	private long recoveries;

	private UUID groupId = Header.NO_GROUP;

	private ProcessListener processes = ProcessListener.NONE;

	private int lastNode = 9999;

	public Cluster(SimulatorOptions options, SplittableRandom random, SimulatedTime time, EventQueue events,
			EventLog log, StateChecker checker) {
		this.options = options;
		this.random = random;
		this.events = events;
		this.log = log;
		this.checker = checker;
		this.packets = new PacketSimulator(options.packets(), events, random.split(), log);
		this.connections = new ClientConnections(this.packets, events);
		this.releases = new Releases(this);
		this.witnesses = new SimulatedWitnesses(this);
		this.backup = options.restores() ? new SimulatedBackup(this, time.wallClockNanos()) : null;
		for (int id = 0; id < options.replicas(); id++) {
			long skew = random.nextLong(options.maxClockSkewNanos() + 1);
			long drift = random.nextLong(-options.maxDriftPartsPerMillion(), options.maxDriftPartsPerMillion() + 1);
			add(new SimulatedReplica(id, address(id), this, random.split(),
					time.clock(random.nextLong(1L << 40), skew, drift)));
		}
		if (options.hasWrongClockRate()) {
			SplittableRandom clocks = new SplittableRandom(options.seed() * 59);
			replica(clocks.nextInt(options.replicas())).clock().setDrift(clocks.nextBoolean() ? 200_000 : -200_000);
		}
		this.groups = new ActiveGroups(this);
		this.time = time;
		this.newcomerRandom = new SplittableRandom(options.seed() * 43);
	}

	/**
	 * Record that a replica took a step.
	 */
	public void onStep(SimulatedReplica replica) {
		ReplicaReport report = replica.cachedReport();
		this.views.merge(report.configuration().epoch(), report.view(), Math::max);
		if (report.status() == Status.NORMAL) {
			this.groupId = report.groupId();
		}
		InvariantViolation.check(
				report.status() != Status.STOPPED || replica.isBroken() || this.releases.isOutdated(report)
						|| this.witnesses.hasRefusedItsDisk(replica),
				"NOT-STOPPED", "member %d is %s: %s", report.memberId(), report.status(), report.condition());
		this.releases.onStep(replica);
		if (this.backup != null) {
			this.backup.onStep(report);
		}
		this.log.mix(report.opNumber() + 31 * report.commitNumber() + 961 * report.view() + report.status().ordinal());
		this.log.step();
	}

	/**
	 * Return the address of a member, as configured for a process that starts now.
	 */
	public String address(int memberId) {
		return this.addresses.getOrDefault(memberId, "member" + memberId + ":8080");
	}

	/**
	 * Change the address of a member. Processes learn the new address when they start.
	 */
	public void setAddress(int memberId, String address) {
		this.addresses.put(memberId, address);
	}

	/**
	 * Return the replica with the given ID, whether or not it is running.
	 * @param memberId an ID that the group has assigned
	 */
	public SimulatedReplica replica(int memberId) {
		return Objects.requireNonNull(this.byId.get(memberId), () -> "There is no member " + memberId);
	}

	/**
	 * Find the replica with the given ID.
	 * @return the replica, or {@code null} if its process has not learned its ID yet
	 */
	public @Nullable SimulatedReplica find(int memberId) {
		return this.byId.get(memberId);
	}

	/**
	 * Find the replica that is running at the given address.
	 * @return the replica, or {@code null} if there is none
	 */
	public @Nullable SimulatedReplica at(String address) {
		for (SimulatedReplica replica : this.replicas) {
			if (replica.isUp() && replica.address().equals(address)) {
				return replica;
			}
		}
		return null;
	}

	/**
	 * Return the replica for an ID that the group has assigned to an address, creating it
	 * if necessary.
	 * @return the replica, which is not running
	 */
	SimulatedReplica assigned(int memberId, String address) {
		SimulatedReplica known = find(memberId);
		if (known == null) {

			known = new SimulatedReplica(memberId, address, this, this.newcomerRandom.split(), newClock());
			add(known);
		}
		InvariantViolation.check(known.address().equals(address), "S12-ID-REUSED",
				"member %d has two addresses: %s and %s", memberId, known.address(), address);
		for (SimulatedReplica other : this.replicas) {
			if (other != known && other.address().equals(address)) {
				other.decommission();
			}
		}
		return known;
	}

	private void add(SimulatedReplica replica) {
		this.replicas.add(replica);
		this.byId.put(replica.memberId(), replica);
	}

	/**
	 * Start a process that is configured to join the group. If a replica has run at the
	 * address and is not gone, the process has its machine.
	 */
	public void join(String address) {
		SimulatedReplica earlier = present().stream()
			.filter((replica) -> replica.address().equals(address))
			.reduce((one, other) -> other)
			.orElse(null);
		SimulatedTime.Clock clock = (earlier != null) ? earlier.clock() : newClock();
		new ClusterProcess(this, address, earlier, clock, this.newcomerRandom.split(), this.newcomerRandom.split())
			.startWithoutId();
	}

	private SimulatedTime.Clock newClock() {
		return this.time.clock(this.newcomerRandom.nextLong(1L << 40),
				this.newcomerRandom.nextLong(this.options.maxClockSkewNanos() + 1), 0);
	}

	/**
	 * Return the processes that are about to join.
	 */
	public List<ClusterProcess> newcomers() {
		return this.newcomers;
	}

	public boolean isJoining(String address) {
		return this.newcomers.stream().anyMatch((newcomer) -> newcomer.address().equals(address));
	}

	/**
	 * Allocate a network node number for a process that is not a member.
	 */
	public int nextNode() {
		return ++this.lastNode;
	}

	/**
	 * Return the epochs of the group in which members are, or last were, in normal
	 * status.
	 */
	public GroupEpochs epochs() {
		return this.checker.epochs().of(this.groupId);
	}

	/**
	 * Return the latest epoch that has started.
	 */
	public long epoch() {
		return epochs().latest();
	}

	/**
	 * Return the members of the latest epoch, or those of the initial configuration
	 * before bootstrap.
	 */
	public List<SimulatedReplica> members() {
		return this.groups.latest();
	}

	/**
	 * Return the sets of members that must each retain a quorum.
	 */
	public ActiveGroups groups() {
		return this.groups;
	}

	/**
	 * Set the listener for process events.
	 */
	public void setProcessListener(ProcessListener listener) {
		this.processes = listener;
	}

	ProcessListener processes() {
		return this.processes;
	}

	/**
	 * Return whether the group has ever been reconfigured or a reconfiguration has been
	 * requested.
	 */
	boolean isChanging() {
		return this.epochs().latest() > 0 || this.groups.isRequested();
	}

	public List<SimulatedReplica> replicas() {
		return this.replicas;
	}

	/**
	 * Return the replicas that are running or may be restarted.
	 */
	public List<SimulatedReplica> present() {
		return this.replicas.stream().filter((replica) -> !replica.isGone()).toList();
	}

	public List<Integer> others(int memberId) {
		return present().stream()
			.map(SimulatedReplica::memberId)
			.filter((id) -> id != memberId)
			.collect(Collectors.toCollection(ArrayList::new));
	}

	/**
	 * Return the primary of the latest view that is in normal status.
	 * @return the replica, or {@code null} if there is none
	 */
	public @Nullable SimulatedReplica primary() {
		SimulatedReplica result = null;
		for (SimulatedReplica replica : this.replicas) {
			if (replica.isUp() && replica.cachedReport().role() == Role.PRIMARY
					&& (result == null || View.of(result.cachedReport()).isBefore(View.of(replica.cachedReport())))) {
				result = replica;
			}
		}
		return result;
	}

	/**
	 * Return the quorum sizes of the latest epoch.
	 */
	public ExpectedQuorums quorums() {
		return this.groups.latestGroup().quorums();
	}

	/**
	 * Return the replicas that must converge once the faults stop.
	 */
	public HealedReplicas healed() {
		return this.healed;
	}

	public int count(Predicate<SimulatedReplica> predicate) {
		return (int) this.replicas.stream().filter(predicate).count();
	}

	/**
	 * Return the IDs of the groups that have members in normal status.
	 */
	public Set<UUID> normalGroups() {
		return this.replicas.stream()
			.filter(SimulatedReplica::isNormal)
			.map((replica) -> replica.cachedReport().groupId())
			.collect(Collectors.toSet());
	}

	public SimulatedWitnesses witnesses() {
		return this.witnesses;
	}

	public WitnessChecker witnessChecker() {
		return this.witnessChecker;
	}

	public ClockStepChecker clockStepChecker() {
		return this.clockStepChecker;
	}

	public Releases releases() {
		return this.releases;
	}

	/**
	 * Return the counters for the housekeeping that a long-running group needs.
	 */
	public MapRun maps() {
		return this.maps;
	}

	public Progress progress() {
		return this.progress;
	}

	public void recovered() {
		this.recoveries++;
	}

	public long recoveries() {
		return this.recoveries;
	}

	/**
	 * Return the latest view, or the sum of the latest views if there are several epochs.
	 */
	public long maxView() {
		return this.views.values().stream().mapToLong(Long::longValue).sum();
	}

	public RandomGenerator splitRandom() {
		return this.random.split();
	}

	public SimulatorOptions options() {
		return this.options;
	}

	/**
	 * Return how far the timestamp of the last command is from the true time.
	 * @return the difference, in view-change timeouts
	 */
	public double clockError() {
		Applied last = Objects.requireNonNull(this.checker.canon(normalGroups().iterator().next()).last());
		long errorNanos = last.timestampNanos() - this.time.wallClockNanos();
		return Math.abs((double) errorNanos / this.options.viewChangeTimeoutNanos());
	}

	public EventQueue events() {
		return this.events;
	}

	public EventLog log() {
		return this.log;
	}

	public PacketSimulator packets() {
		return this.packets;
	}

	public ClientConnections connections() {
		return this.connections;
	}

	public StateChecker checker() {
		return this.checker;
	}

	/**
	 * Return the backup of a run that {@linkplain SimulatorOptions#restores() restores}
	 * one.
	 */
	public SimulatedBackup backup() {
		return Objects.requireNonNull(this.backup, "This run restores no backup");
	}

}
