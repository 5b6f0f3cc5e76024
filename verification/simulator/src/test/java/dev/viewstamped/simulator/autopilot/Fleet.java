package dev.viewstamped.simulator.autopilot;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.StateChecker;
import dev.viewstamped.simulator.disk.MemberDirectory;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketCounts;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator;
import dev.viewstamped.simulator.workload.Ballast;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The instances of an application with their network and DNS name, and the steps of which
 * random runs and stories consist.
 */
final class Fleet {

	static final int HOSTS = 24;

	private static final List<String> ADDRESSES = IntStream.range(0, HOSTS)
		.mapToObj((host) -> "10.0.0." + (10 + host) + ":8080")
		.toList();

	private static final long STEP_NANOS = SECOND / 10;

	private static final int LIVENESS_SECONDS = 90;

	private FleetOptions options;

	private final SplittableRandom random;

	private final SimulatedTime time = new SimulatedTime();

	private final EventQueue events = new EventQueue(this.time);

	private final EventLog log;

	private final PacketSimulator packets;

	private final Callers callers = new Callers(this);

	private final StateChecker safety = new StateChecker(this.callers.history(),
			new StateChecker.Limits(FleetOptions.MAX_REQUESTS, FleetOptions.MAX_SESSIONS), Ballast.NONE);

	private final AutopilotChecker checker = new AutopilotChecker(this);

	/** The running instances, oldest first. */
	private final List<Instance> instances = new ArrayList<>();

	private final Map<Integer, MemberDirectory> directories = new HashMap<>();

	/** The addresses of the DNS name, by the time since which it has had them. */
	private final TreeMap<Long, List<String>> records = new TreeMap<>(Map.of(Long.MIN_VALUE, List.of()));

	private long maxRecordAgeNanos;

	private double callsPerSecond;

	private long quotaBytes = Long.MAX_VALUE;

	private int release = 1;

	private int lastNumber;

	private int lastHost = -1;

	private boolean formed;

	Fleet(FleetOptions options, boolean printing) {
		this.options = options;
		this.random = new SplittableRandom(options.seed() ^ 0xF1EE7);
		this.log = new EventLog(this.time, printing);
		this.packets = new PacketSimulator(PacketOptions.reliable(), this.events, this.random.split(), this.log);
	}

	/**
	 * Let instances form a group, and run a script. If that fails, add the preceding
	 * events to the failure.
	 */
	void run(int count, Consumer<Fleet> steps) {
		try {
			IntStream.range(0, count).forEach((index) -> start());
			reportUnknownPeers();
			call();
			until("the group is formed", this::isSettled);
			this.formed = true;
			steps.accept(this);
		}
		catch (AssertionError | RuntimeException ex) {
			throw new SimulationFailure(this.options.seed(), "-Psimulate -Dtest=AutopilotSimulatorTests", this.options,
					this.log, this.time, ex);
		}
	}

	/**
	 * Start an instance at the next free address.
	 */
	Instance start() {
		do {
			this.lastHost = (this.lastHost + 1) % HOSTS;
		}
		while (!isFree(this.lastHost));
		return startAt(this.lastHost);
	}

	Instance startAt(int host) {
		this.log.note("a process of release " + this.release + " starts at host " + host);
		Instance instance = new Instance(this, host, this.options.replicaOptions(this.release, this.quotaBytes),
				this.time.clock(this.random.nextLong(1L << 40), this.random.nextLong(STEP_NANOS), 0));
		this.instances.add(instance);
		updateRecords();
		return instance;
	}

	Instance startReady() {
		Instance instance = start();
		until("the new instance is ready", instance::isReady);
		return instance;
	}

	void ended(Instance instance) {
		this.instances.remove(instance);
		updateRecords();
	}

	boolean isFree(int host) {
		return this.instances.stream().noneMatch((instance) -> instance.host() == host);
	}

	private void updateRecords() {
		this.records.put(nowNanos(), this.instances.stream().map(Instance::address).toList());
	}

	List<String> lookUp() {
		return Objects
			.requireNonNull(this.records.floorEntry(nowNanos() - this.random.nextLong(this.maxRecordAgeNanos + 1)))
			.getValue();
	}

	/**
	 * Let each DNS answer be outdated by a random time up to the given one.
	 */
	void staleAnswers(long maxAgeNanos) {
		this.maxRecordAgeNanos = maxAgeNanos;
	}

	void deployNextRelease() {
		this.release++;
	}

	/**
	 * Let the instances that start from now on aim at another number of members.
	 */
	void deployMembers(int members) {
		this.options = this.options.withMembers(members);
	}

	void deployQuota(long bytes) {
		this.quotaBytes = bytes;
	}

	/**
	 * Make calls at random instances that are ready, even while they drain.
	 */
	void load(double perSecond) {
		this.callsPerSecond = perSecond;
	}

	private void call() {
		if (this.callsPerSecond > 0 && !this.instances.isEmpty()) {
			Instance at = any();
			if (at.isReady() && this.random.nextBoolean()) {
				this.callers.write(at);
			}
			else if (at.isReady()) {
				this.callers.read(at, this.random.nextBoolean() ? Consistency.LINEARIZABLE : Consistency.LEASE);
			}
		}
		this.events.after((this.callsPerSecond > 0) ? this.random.nextLong((long) (2 * SECOND / this.callsPerSecond))
				: STEP_NANOS, this::call);
	}

	private void reportUnknownPeers() {
		List<Instance> replicas = this.instances.stream().filter((it) -> it.memberId() >= 0).toList();
		for (Instance from : replicas) {
			for (Instance to : replicas) {
				if (from.replica().peers().contains(to.memberId()) && !to.replica().peers().contains(from.memberId())
						&& reach(from, to.address()) != null) {
					to.replica().input((it) -> it.onUnknownPeer(new Member(from.memberId(), from.address())));
				}
			}
		}
		this.events.after(2 * SECOND, this::reportUnknownPeers);
	}

	void send(Instance from, Instance to, Message message, Runnable delivery) {
		this.packets.send(new Packet(from.host(), to.host(), message, PacketCounts.isRepeatable(message),
				(arrived) -> delivery.run()));
	}

	/**
	 * Return the instance at an address, if a connection to it is possible.
	 */
	@Nullable Instance reach(Instance from, String address) {
		for (Instance other : this.instances) {
			if (other.address().equals(address) && !this.packets.isBlocked(from.host(), other.host())
					&& !this.packets.isBlocked(other.host(), from.host())) {
				return other;
			}
		}
		return null;
	}

	@Nullable Instance withId(int memberId) {
		for (Instance instance : this.instances) {
			if (instance.memberId() == memberId) {
				return instance;
			}
		}
		return null;
	}

	Instance member(int memberId) {
		return Objects.requireNonNull(withId(memberId), "No instance has that ID");
	}

	Instance any() {
		return this.instances.get(this.random.nextInt(this.instances.size()));
	}

	void isolate(Instance... some) {
		isolate(PacketSimulator.Direction.BOTH, some);
	}

	void isolate(PacketSimulator.Direction direction, Instance... some) {
		List<Integer> hosts = Stream.of(some).map(Instance::host).toList();
		this.log.note("hosts " + hosts + " are cut off, " + direction);
		this.packets.partition(hosts,
				IntStream.range(0, HOSTS).boxed().filter((host) -> !hosts.contains(host)).toList(), direction);
	}

	/**
	 * Return whether the group has its size, lists exactly the running instances, and all
	 * of them are ready. Silent members may remain only as long as there is no standby.
	 */
	boolean isSettled() {
		Membership membership = this.checker.membership();
		if (membership == null || membership.checkedEpoch() < membership.epoch()) {
			return false;
		}
		long voters = this.instances.stream()
			.filter((it) -> membership.configuration().contains(it.memberId()))
			.count();
		return voters == Math.min(this.options.members(), this.instances.size())
				&& membership.standbys().size() == this.instances.size() - voters
				&& this.instances.stream()
					.allMatch((it) -> !it.isStopping() && membership.incarnation(it.memberId()) >= 0
							&& it.replica().inside().epoch() == membership.epoch() && it.isReady());
	}

	/**
	 * Wait until the group has settled, and every instance has served a command and a
	 * read.
	 */
	void settle() {
		until("the group has its size", this::isSettled);
		load(0);
		awaitCalls();
		int failures = this.callers.failures();
		this.instances.forEach(this.callers::write);
		awaitCalls();
		this.instances.forEach((instance) -> this.callers.read(instance, Consistency.LINEARIZABLE));
		awaitCalls();
		check(this.callers.failures() == failures, "L13-LIVENESS-SIZE", "a call has failed in a settled group");
	}

	void awaitCalls() {
		until("all calls have ended", () -> this.callers.history().pending() == 0);
	}

	/**
	 * Wait for a condition.
	 * @return the seconds that it took
	 */
	double until(String goal, BooleanSupplier condition) {
		long startNanos = nowNanos();
		while (!condition.getAsBoolean()) {
			if (nowNanos() - startNanos > LIVENESS_SECONDS * SECOND) {
				throw new InvariantViolation("L13-LIVENESS-SIZE",
						"not in time: " + goal + "; voters " + this.checker.voters() + "; "
								+ this.instances.stream().map((it) -> it + " " + it.condition()).toList());
			}
			later((double) STEP_NANOS / SECOND);
		}
		return (double) (nowNanos() - startNanos) / SECOND;
	}

	void later(double seconds) {
		long limitNanos = nowNanos() + (long) (seconds * SECOND);
		boolean more = true;
		while (more) {
			more = this.events.runNext(limitNanos);
		}
	}

	MemberDirectory directory(int memberId) {
		return this.directories.computeIfAbsent(memberId,
				(id) -> new MemberDirectory(id, this.events, this.random.split(), this.safety));
	}

	static String address(int host) {
		return ADDRESSES.get(host);
	}

	List<Instance> instances() {
		return List.copyOf(this.instances);
	}

	/**
	 * Return whether the first group exists. Like the bootstrap marker, that forbids
	 * another.
	 */
	boolean isFormed() {
		return this.formed;
	}

	int nextNumber() {
		return ++this.lastNumber;
	}

	UUID randomId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	long nowNanos() {
		return this.events.nowNanos();
	}

	FleetOptions options() {
		return this.options;
	}

	SplittableRandom random() {
		return this.random;
	}

	EventQueue events() {
		return this.events;
	}

	EventLog log() {
		return this.log;
	}

	PacketSimulator packets() {
		return this.packets;
	}

	Callers callers() {
		return this.callers;
	}

	StateChecker safety() {
		return this.safety;
	}

	AutopilotChecker checker() {
		return this.checker;
	}

}
