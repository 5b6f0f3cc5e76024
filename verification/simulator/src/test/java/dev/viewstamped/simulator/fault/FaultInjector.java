package dev.viewstamped.simulator.fault;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.disk.DiskFaults;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.Partition;
import dev.viewstamped.simulator.network.Partition.Shape;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.ClusterProcess;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.workload.SimulatedClient;
import dev.viewstamped.simulator.workload.Workload;

/**
 * Injects faults at random times: crashes and pauses of members and clients, network
 * partitions, clogged network paths, broken connections and clock jumps. The number of
 * members that are without state at the same time never exceeds the number that the group
 * must tolerate.
 */
public final class FaultInjector {

	private final Cluster cluster;

	private final Workload workload;

	private final SplittableRandom random;

	private final DiskFaults disks;

	private final PermanentFaults remainder;

	private final SortedMap<Kind, Long> counts = new TreeMap<>();

	private boolean active;

	public FaultInjector(Cluster cluster, Workload workload, SplittableRandom random) {
		this.cluster = cluster;
		this.workload = workload;
		this.random = random;
		this.disks = new DiskFaults(this, cluster, random.split());
		this.remainder = new PermanentFaults(this, cluster, workload, random.split());
	}

	/**
	 * Start injecting faults.
	 */
	public void start() {
		SimulatorOptions options = this.cluster.options();
		this.active = true;
		this.cluster.packets().setOptions(options.packets());
		repeat(options.crashIntervalNanos(), this::crash);
		repeat(options.partitionIntervalNanos(), this::partition);
		repeat(options.pauseIntervalNanos(), this::pause);
		repeat(options.partitionIntervalNanos(), this::breakConnection);
		repeat(2 * options.partitionIntervalNanos(), this::isolateClient);
		repeat(options.clogIntervalNanos(), this::clog);
		repeat(options.clientCrashIntervalNanos(), this::crashClient);
		repeat(3 * options.pauseIntervalNanos(), this::setClock);
		if (options.hasSlowHandlers()) {
			repeat(3 * options.viewChangeTimeoutNanos(), this::overload);
		}
		if (options.throttles()) {
			repeat(4 * options.viewChangeTimeoutNanos(), this::throttle);
		}
		if (options.hasSlowSweeps()) {
			repeat(6 * options.viewChangeTimeoutNanos(), this::slowDownSweeps);
		}
		if (options.stepsClocks()) {
			new ClockSteps(this, this.cluster).start();
		}
		if (options.hasWrongClockRate()) {
			count(Kind.WRONG_CLOCK_RATE);
		}
		if (options.witnesses().hasWitnesses()) {
			repeat(4 * options.crashIntervalNanos(), () -> this.cluster.witnesses().convertAny(this));
		}
		DiskOptions disk = options.disk();
		if (disk != null) {
			repeat(disk.powerLossNanos(), this.disks::losePower);
			repeat(disk.lostDiskNanos(), this.disks::loseDisk);
			repeat(disk.corruptionNanos(), this.disks::corrupt);
			repeat(disk.failureNanos(), this.disks::fail);
			repeat(disk.passingFaultNanos(), this.disks::failRead);
			repeat(disk.passingFaultNanos(), this.disks::hang);
			repeat(disk.lostDiskNanos(), this.disks::deleteFiles);
		}
	}

	/**
	 * Stop injecting faults. Heal the network for at least a quorum, and restart or
	 * resume the members of that quorum.
	 */
	public void stop() {
		boolean wasActive = this.active;
		this.active = false;
		this.cluster.log().note("faults end");
		this.cluster.packets().setOptions(PacketOptions.reliable());
		this.cluster.packets().heal();
		this.cluster.packets().unclog();
		up().forEach(this.disks::resume);
		if (wasActive) {
			this.remainder.choose();
		}
		List.copyOf(this.cluster.newcomers()).forEach(ClusterProcess::restart);
		for (SimulatedReplica replica : List.copyOf(this.cluster.healed().core())) {
			if (!replica.isUp()) {
				restart(replica);
			}
			else if (replica.isPaused()) {
				replica.resume();
			}
			if (!replica.isGone() && (replica.isStopped() || replica.memberState().isDiskFailing())) {
				this.disks.repair(replica);
			}
		}
	}

	public void crash(SimulatedReplica replica) {
		count(Kind.CRASH);
		replica.crash();
		this.workload.crashed(replica);
	}

	/**
	 * Kill the process of a member without stopping its machine.
	 */
	public void kill(SimulatedReplica replica) {
		count(Kind.KILL);
		replica.kill();
		this.workload.crashed(replica);
	}

	/**
	 * Restart a replica unless it is already starting. A replica that has joined is
	 * configured to join again. If all initial members have lost their state, they are
	 * not restarted as initial members unless the current members can reach them in time
	 * to stop them from bootstrapping a second group. In production, this is the
	 * operator's responsibility.
	 */
	public void restart(SimulatedReplica replica) {
		if (replica.isGone() || this.cluster.at(replica.address()) != null
				|| this.cluster.isJoining(replica.address())) {
			return;
		}
		if (mustJoin(replica)) {
			this.cluster.join(replica.address());
			return;
		}
		replica.start();
		this.workload.started(replica);
	}

	private boolean mustJoin(SimulatedReplica replica) {
		if (this.cluster.options().replicas() == 1 && this.cluster.epochs().latest() > 0
				&& this.cluster.options().isDurable(replica.memberId())) {
			// The directory of a grown group refuses the settings of a single instance
			return true;
		}
		if (!replica.isInitialMember() || replica.memberState().isOnDisk()) {
			return !replica.isInitialMember();
		}
		boolean found = !this.active && this.cluster.members().contains(replica)
				&& this.cluster.healed().core().contains(replica);
		return this.cluster.epochs().latest() > 0
				&& (this.random.nextBoolean() || !(found || isKnownToInitialMembers(replica)));
	}

	private boolean isKnownToInitialMembers(SimulatedReplica except) {
		return this.cluster.replicas()
			.stream()
			.anyMatch((other) -> other != except && other.isInitialMember() && other.memberState().isReliable());
	}

	boolean isActive() {
		return this.active;
	}

	public void count(Kind kind) {
		this.counts.merge(kind, 1L, Long::sum);
	}

	public SortedMap<Kind, Long> counts() {
		SortedMap<Kind, Long> result = new TreeMap<>(this.counts);
		result.put(Kind.SESSION_EVICTION, this.workload.evictions());
		result.put(Kind.REPEATED_REQUEST, this.workload.repeatedRequests());
		return result;
	}

	private void crash() {
		List<SimulatedReplica> up = up();
		List<ClusterProcess> newcomers = this.cluster.newcomers().stream().filter(ClusterProcess::isUp).toList();
		if (!newcomers.isEmpty() && this.random.nextInt(3) == 0) {
			crash(newcomers.get(this.random.nextInt(newcomers.size())));
			return;
		}
		if (up.isEmpty()) {
			return;
		}
		SimulatedReplica primary = this.cluster.primary();
		SimulatedReplica victim = (primary != null && this.random.nextInt(3) == 0) ? primary : pick(up);
		if (!mayCrash(victim)) {
			return;
		}
		if (victim.memberState().isOnDisk() && this.random.nextBoolean()) {
			kill(victim);
		}
		else {
			crash(victim);
		}
		restartLater(victim);
	}

	private void crash(ClusterProcess newcomer) {
		newcomer.crash();
		after(newcomer::restart);
	}

	/**
	 * Return whether the group tolerates the loss of a member's in-memory state.
	 */
	boolean mayCrash(SimulatedReplica victim) {
		return victim.memberState().isOnDisk()
				|| (!victim.memberState().isDown() && this.cluster.groups().mayLose(victim));
	}

	/**
	 * Restart a member after a random delay if it is still down.
	 */
	public void restartLater(SimulatedReplica victim) {
		after(() -> {
			if (!victim.isUp()) {
				restart(victim);
			}
		});
	}

	private void pause() {
		List<SimulatedReplica> up = up();
		if (up.isEmpty()) {
			return;
		}
		SimulatedReplica victim = pick(up);
		int incarnation = victim.incarnation();
		if (victim.isPaused()) {
			return;
		}
		count(Kind.PAUSE);
		if (this.cluster.options().leases() && this.random.nextBoolean()
				&& !this.cluster.options().hasWrongClockRate()) {
			victim.suspend();
		}
		else {
			victim.pause();
		}
		after(() -> {
			if (victim.incarnation() == incarnation && victim.isPaused()) {
				victim.resume();
			}
		});
	}

	/**
	 * Let a client send up to ten times as many slow commands as the primary can execute.
	 */
	private void overload() {
		if (this.workload.clients().isEmpty()) {
			return;
		}
		count(Kind.OVERLOAD);
		long timeoutMillis = this.cluster.options().viewChangeTimeoutNanos() / 1_000_000;
		long millis = timeoutMillis / (4 << this.random.nextInt(3)) * (1 + this.random.nextInt(2));
		long intervalNanos = (long) (millis * 1e6 / this.random.nextDouble(1.5, 10));
		SimulatedClient client = this.workload.pick(this.random);
		for (long nanos = 2 * durationNanos(); nanos > 0; nanos -= intervalNanos) {
			this.cluster.events().after(nanos, () -> {
				if (this.active && client.isRunning()) {
					this.workload.submitSlow(client, millis, "slow");
				}
			});
		}
	}

	private void throttle() {
		SimulatedReplica primary = this.cluster.primary();
		if (primary != null) {
			count(Kind.THROTTLING);
			long endNanos = this.cluster.events().nowNanos() + this.random.nextLong(4_000_000_000L);
			primary.loop()
				.throttle(this.random.nextLong(5, 30),
						() -> this.active && this.cluster.events().nowNanos() < endNanos);
		}
	}

	/** Slow down the sweeps of about half of the replicas, or let them hang. */
	private void slowDownSweeps() {
		long periodNanos = this.random.nextLong(4 * this.cluster.options().viewChangeTimeoutNanos());
		for (SimulatedReplica replica : up()) {
			if (this.random.nextBoolean()) {
				count(Kind.SLOW_SWEEPS);
				replica.stateMachine().sweeper().slowDown(periodNanos >> this.random.nextInt(6), periodNanos);
			}
		}
	}

	private void partition() {
		List<Integer> ids = this.cluster.present().stream().map(SimulatedReplica::memberId).toList();
		int members = ids.size();
		if (members <= 1) {
			return;
		}
		Partition partition = Partition.random(members, this.random);
		count(Kind.of(partition));
		this.cluster.log().note("partition of " + ids + ": " + partition);
		this.cluster.packets().cut(partition, ids);
		// A client has the same connectivity as the member that it is near
		for (SimulatedClient client : this.workload.clients()) {
			int near = this.random.nextInt(members);
			for (int member = 0; member < members; member++) {
				if (partition.cuts(near, member)) {
					this.cluster.packets().block(client.node(), ids.get(member));
				}
				if (partition.cuts(member, near)) {
					this.cluster.packets().block(ids.get(member), client.node());
				}
			}
		}
		after(this::heal);
	}

	private void isolateClient() {
		if (this.workload.clients().isEmpty()) {
			return;
		}
		count(Kind.CLIENT_ISOLATION);
		SimulatedClient client = this.workload.pick(this.random);
		int direction = this.random.nextInt(3);
		this.cluster.log().note("client " + client.node() + " is isolated");
		for (SimulatedReplica replica : this.cluster.replicas()) {
			if (direction != 0) {
				this.cluster.packets().block(client.node(), replica.memberId());
			}
			if (direction != 1) {
				this.cluster.packets().block(replica.memberId(), client.node());
			}
		}
		after(this::heal);
	}

	private void heal() {
		this.cluster.log().note("cut links are restored");
		this.cluster.packets().heal();
	}

	private void clog() {
		List<SimulatedReplica> present = this.cluster.present();
		int members = present.size();
		int first = this.random.nextInt(members);
		int from = present.get(first).memberId();
		int to = present.get((first + 1 + this.random.nextInt(Math.max(1, members - 1))) % members).memberId();
		if (from == to || this.random.nextInt(4) == 0) {
			if (this.workload.clients().isEmpty()) {
				return;
			}
			int node = this.workload.pick(this.random).node();
			boolean towardsClient = this.random.nextBoolean();
			to = towardsClient ? node : to;
			from = towardsClient ? from : node;
		}
		count(Kind.CLOGGED_LINK);
		this.cluster.log().note("link " + from + " -> " + to + " is clogged");
		this.cluster.packets().clog(from, to, durationNanos());
	}

	private void breakConnection() {
		if (!this.workload.clients().isEmpty()) {
			count(Kind.BROKEN_CONNECTION);
			this.workload.pick(this.random).disconnect(this.random.nextInt(this.cluster.replicas().size()));
		}
	}

	private void crashClient() {
		if (this.workload.crashClient()) {
			count(Kind.CLIENT_CRASH);
		}
	}

	private void setClock() {
		SimulatedReplica replica = pick(this.cluster.present());
		if (replica.loop().isSuspended()) {
			return;
		}
		long nanos = this.random.nextLong(1, this.cluster.options().maxClockSkewNanos() + 2);
		boolean forward = this.random.nextBoolean();
		count(forward ? Kind.CLOCK_STEP_FORWARD : Kind.CLOCK_STEP_BACK);
		this.cluster.log()
			.note("wall clock of member " + replica.memberId() + " is set " + (forward ? "forward" : "back"));
		replica.clock().jumpWallClock(forward ? nanos : -nanos);
	}

	public List<SimulatedReplica> up() {
		return this.cluster.replicas().stream().filter(SimulatedReplica::isUp).toList();
	}

	public SimulatedReplica pick(List<SimulatedReplica> replicas) {
		return replicas.get(this.random.nextInt(replicas.size()));
	}

	public void after(Runnable repair) {
		this.cluster.events().after(durationNanos(), () -> {
			if (this.active) {
				repair.run();
			}
		});
	}

	private long durationNanos() {
		long maxNanos = 3 * this.cluster.options().viewChangeTimeoutNanos();
		return this.random.nextLong(1_000_000, this.random.nextBoolean() ? maxNanos : maxNanos / 6);
	}

	private void repeat(long intervalNanos, Runnable fault) {
		if (intervalNanos > 0) {
			// StrictMath gives the same result on every JDK and processor
			long delay = (long) (-StrictMath.log(1 - this.random.nextDouble()) * intervalNanos);
			this.cluster.events().after(delay, () -> {
				if (this.active) {
					fault.run();
					repeat(intervalNanos, fault);
				}
			});
		}
	}

	/**
	 * The kinds of faults, and the client behavior that faults cause. The {@code LEFT_}
	 * constants are faults that persist until the end of the run on members outside the
	 * healed quorum.
	 */
	public enum Kind {

		CRASH, KILL, POWER_LOSS, LOST_DISK, CORRUPT_SECTOR, SYNC_ERROR, FULL_DISK, READ_ERROR, HANGING_DISK,
		DELETED_FILES, PAUSE, THROTTLING, SLOW_SWEEPS, OVERLOAD, LINK, ONE_WAY_LINK, ISOLATION, ONE_WAY_ISOLATION,
		HALVES, ONE_WAY_HALVES, RANDOM, ONE_WAY_RANDOM, BRIDGE, ONE_WAY_BRIDGE, RING, ONE_WAY_RING, CLOGGED_LINK,
		BROKEN_CONNECTION, CLIENT_ISOLATION, CLIENT_CRASH, CLOCK_STEP_FORWARD, CLOCK_STEP_BACK, CLOCKS_STEP_BY_MINUTES,
		CLOCKS_STEP_BY_DAYS, WRONG_CLOCK_RATE, NEWER_RELEASE, OLDER_RELEASE, SESSION_EVICTION, REPEATED_REQUEST,
		LEFT_CRASHED, LEFT_PAUSED, LEFT_ISOLATED, LEFT_DEAF, LEFT_MUTE, LEFT_WITH_ONE_LINK;

		public String text() {
			return name().toLowerCase(Locale.ROOT).replace('_', ' ');
		}

		private static Kind of(Partition partition) {
			Shape shape = partition.shape();
			return valueOf(partition.isOneWay() ? "ONE_WAY_" + shape.name() : shape.name());
		}

	}

}
