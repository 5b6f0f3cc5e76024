package dev.viewstamped.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.IntFunction;

import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.process.WitnessOptions;
import dev.viewstamped.simulator.workload.Ballast;
import org.jspecify.annotations.Nullable;

/**
 * The options of one run, all derived from its seed. Intervals are means, and 0 disables
 * the event.
 *
 * @param seed the seed
 * @param replicas the group size
 * @param clients the number of clients that run in their own processes
 * @param localClients whether each replica's process also hosts a client
 * @param packets the network settings during the fault phase
 * @param faultNanos the duration of the fault phase
 * @param faultsDuringBootstrap whether faults start before the group is bootstrapped
 * @param crashIntervalNanos the interval between crashes
 * @param partitionIntervalNanos the interval between partitions
 * @param pauseIntervalNanos the interval between pauses
 * @param clogIntervalNanos the interval between clogged links
 * @param clientCrashIntervalNanos the interval between client crashes
 * @param viewChangeTimeoutNanos how long a primary may be silent before it is suspected
 * @param maxBatch the maximum number of entries in one Prepare
 * @param maxBatchBytes the maximum size of the entries in one message, unless it has only
 * one entry
 * @param clientWindow the maximum number of requests in flight per session
 * @param maxRequestsInFlight the maximum number of uncommitted requests that a primary
 * accepts
 * @param maxSessions the maximum number of sessions in the client table
 * @param maxReplyBytes the maximum size of the results that the client table caches
 * @param minSessionIdleNanos the idle time after which a session may be evicted
 * @param requestProbability the probability that a client makes a call on each tick
 * @param maxClockSkewNanos the maximum skew between wall clocks
 * @param maxDriftPartsPerMillion the maximum clock drift, in either direction
 * @param checkpoints the checkpoint settings
 * @param ballast the additional data that each command writes
 * @param backgroundNanos the mean duration of a background task
 * @param disk the disk settings in durable mode, or {@code null} in memory mode
 * @param operatorNanos the interval between actions of the simulated operator
 * @param leases whether primaries serve reads under leases, machines can be suspended,
 * and some queries are evaluated off the event loop
 * @param mixedSessionLimits whether every second member allows fewer sessions and a
 * smaller window per session
 * @param witnesses the witnesses
 */
public record SimulatorOptions(long seed, int replicas, int clients, boolean localClients, PacketOptions packets,
		long faultNanos, boolean faultsDuringBootstrap, long crashIntervalNanos, long partitionIntervalNanos,
		long pauseIntervalNanos, long clogIntervalNanos, long clientCrashIntervalNanos, long viewChangeTimeoutNanos,
		int maxBatch, int maxBatchBytes, int clientWindow, int maxRequestsInFlight, int maxSessions, long maxReplyBytes,
		long minSessionIdleNanos, double requestProbability, long maxClockSkewNanos, long maxDriftPartsPerMillion,
		CheckpointOptions checkpoints, Ballast ballast, long backgroundNanos, @Nullable DiskOptions disk,
		long operatorNanos, boolean leases, boolean mixedSessionLimits, WitnessOptions witnesses) {

	public static final int MAX_COMMAND_BYTES = 200;

	/**
	 * The command timeout, as a multiple of the mean task duration. It is low enough that
	 * some commands off the event loop time out.
	 */
	private static final int LONGEST_COMMAND = 3;

	private static final long MAX_REPLY_BYTES = 1 << 20;

	private static final int MAX_BATCH_BYTES = 4096;

	private static final long MILLI = 1_000_000L;

	private static final int CHANGING_MILLIS = 2500;

	private static final int SEEDS_PER_QUOTA = 5;

	public static final int FIRST_QUOTA_SEED = 2;

	private static final long SMALLEST_QUOTA_BYTES = 4096;

	private static final int SEEDS_PER_SERVICE = 24;

	private static final int FIRST_SERVICE_SEED = 6;

	/**
	 * A prime, so that these runs combine with the other options that follow from the
	 * seed.
	 */
	private static final int SEEDS_PER_MAPS = 13;

	private static final int FIRST_MAPS_SEED = 11;

	/** One run in this many starts from a backup. */
	private static final int SEEDS_PER_RESTORE = 17;

	public static final int FIRST_RESTORE_SEED = 4;

	/**
	 * The minimum session limit. Every member's process has a session, and with a lower
	 * limit the sessions would evict each other forever.
	 */
	private static final int SERVICE_SESSIONS = 16;

	private static final int[] SIZES = { 3, 3, 3, 5, 5, 4, 1, 3, 7, 2 };

	/**
	 * Return the options for a run whose fault rates are derived from the seed.
	 */
	static SimulatorOptions fromSeed(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		int replicas = SIZES[random.nextInt(SIZES.length)];
		long timeout = random.nextLong(200, 501) * MILLI;
		boolean faultsDuringBootstrap = random.nextInt(4) == 0;
		// Bootstrap is brief and sends few messages, so only a bad network exercises all
		// of it
		double more = faultsDuringBootstrap ? 0.15 : 0;
		PacketOptions packets = new PacketOptions(random.nextLong(50_000, MILLI), random.nextLong(100_000, 5 * MILLI),
				random.nextBoolean() ? random.nextDouble(0.02) : 0, 2 * timeout,
				more + (random.nextBoolean() ? random.nextDouble(0.2) : 0),
				more + (random.nextBoolean() ? random.nextDouble(0.3) : 0), 0.5, random.nextInt(20, 1000));
		// Small batches force logs to be transferred in many chunks
		SplittableRandom batchRandom = random.split();
		int maxBatchBytes = (batchRandom.nextInt(4) == 0) ? batchRandom.nextInt(50, 500) : MAX_BATCH_BYTES;
		return new SimulatorOptions(seed, replicas, random.nextInt(1, 4), random.nextBoolean() || hostsService(seed),
				packets, (random.nextLong(2000, 6000) + (isChanging(seed) ? CHANGING_MILLIS : 0)) * MILLI,
				faultsDuringBootstrap, rate(random, timeout, 6 * timeout), rate(random, timeout, 6 * timeout),
				rate(random, 2 * timeout, 10 * timeout), rate(random, timeout, 6 * timeout),
				rate(random, 2 * timeout, 10 * timeout), timeout, random.nextInt(1, 20), maxBatchBytes,
				random.nextInt(1, 16), random.nextInt(4, 64),
				Math.max((random.nextInt(4) == 0) ? random.nextInt(1, 4) : random.nextInt(3, 12),
						hostsService(seed) ? SERVICE_SESSIONS : 0),
				(random.nextInt(4) == 0) ? random.nextLong(300, 3000) : MAX_REPLY_BYTES,
				random.nextLong(timeout / 4, 2 * timeout), random.nextDouble(0.05, 0.4), random.nextLong(1000) * MILLI,
				(random.nextInt(4) == 0) ? 20_000 : 200, checkpoints(seed, timeout), ballast(seed),
				backgroundNanos(seed), disk(seed, timeout), operatorNanos(seed, timeout), leases(seed),
				random(seed, 9).nextInt(4) == 0, WitnessOptions.fromSeed(seed, replicas));
	}

	/**
	 * Return the options for a scripted run without random faults.
	 * @param seed the seed
	 * @param replicas the group size
	 */
	public static SimulatorOptions quiet(long seed, int replicas) {
		return quiet(seed, replicas, MAX_BATCH_BYTES);
	}

	/**
	 * Return the options for a scripted run without random faults, in which logs are sent
	 * in small chunks.
	 * @param seed the seed
	 * @param replicas the group size
	 * @param maxBatchBytes the maximum size of the entries in one message
	 */
	public static SimulatorOptions quiet(long seed, int replicas, int maxBatchBytes) {
		return quiet(seed, replicas, maxBatchBytes, 300 * MILLI, 16, Ballast.NONE);
	}

	/**
	 * Return the options for a scripted run without random faults, with the heartbeat and
	 * the view-change timeout that applications have by default.
	 */
	public static SimulatorOptions quietWithDefaultTiming(long seed, int replicas) {
		return quiet(seed, replicas, MAX_BATCH_BYTES, 1000 * MILLI, 16, Ballast.NONE);
	}

	/**
	 * Return the options for a scripted run with the default timing, whose clients can
	 * have many commands in flight.
	 */
	public static SimulatorOptions quietWithWindow(int replicas, int window) {
		return quiet(1, replicas, MAX_BATCH_BYTES, 1000 * MILLI, window, Ballast.NONE);
	}

	/**
	 * Return the options for a scripted run with the default timing, in which a few
	 * commands write many pages.
	 */
	public static SimulatorOptions quietWith(Ballast ballast, long timeoutMillis) {
		return quietWith(3, ballast, timeoutMillis);
	}

	public static SimulatorOptions quietWith(int replicas, Ballast ballast, long timeoutMillis) {
		return quiet(1, replicas, MAX_BATCH_BYTES, timeoutMillis * MILLI, 16, ballast);
	}

	private static SimulatorOptions quiet(long seed, int replicas, int maxBatchBytes, long timeoutNanos, int window,
			Ballast ballast) {
		return new SimulatorOptions(seed, replicas, 1, true, PacketOptions.reliable(), 0, false, 0, 0, 0, 0, 0,
				timeoutNanos, 10, maxBatchBytes, window, 4 * window, 16, MAX_REPLY_BYTES, 600 * MILLI, 0, 100 * MILLI,
				100, Checkpointing.never(), ballast, MILLI, null, 0, false, false, WitnessOptions.NONE);
	}

	/**
	 * Return a copy of these options with checkpoints.
	 * @param options the checkpoint settings
	 */
	public SimulatorOptions with(CheckpointOptions options) {
		return with(options, this.disk, this.leases, this.mixedSessionLimits, this.witnesses);
	}

	/**
	 * Return a copy of these options in durable mode.
	 * @param options the disk settings
	 */
	public SimulatorOptions with(DiskOptions options) {
		return with(this.checkpoints, options, this.leases, this.mixedSessionLimits, this.witnesses);
	}

	/**
	 * Return a copy of these options with witnesses.
	 */
	public SimulatorOptions with(WitnessOptions options) {
		return with(this.checkpoints, this.disk, this.leases, this.mixedSessionLimits, options);
	}

	/**
	 * Return a copy of these options with leases.
	 */
	public SimulatorOptions withLeases() {
		return with(this.checkpoints, this.disk, true, this.mixedSessionLimits, this.witnesses);
	}

	/**
	 * Return a copy of these options in which members have different session limits.
	 */
	public SimulatorOptions withMixedSessionLimits() {
		return with(this.checkpoints, this.disk, this.leases, true, this.witnesses);
	}

	private SimulatorOptions with(CheckpointOptions newCheckpoints, @Nullable DiskOptions newDisk, boolean newLeases,
			boolean newMixedSessionLimits, WitnessOptions newWitnesses) {
		return new SimulatorOptions(this.seed, this.replicas, this.clients, this.localClients, this.packets,
				this.faultNanos, this.faultsDuringBootstrap, this.crashIntervalNanos, this.partitionIntervalNanos,
				this.pauseIntervalNanos, this.clogIntervalNanos, this.clientCrashIntervalNanos,
				this.viewChangeTimeoutNanos, this.maxBatch, this.maxBatchBytes, this.clientWindow,
				this.maxRequestsInFlight, this.maxSessions, this.maxReplyBytes, this.minSessionIdleNanos,
				this.requestProbability, this.maxClockSkewNanos, this.maxDriftPartsPerMillion, newCheckpoints,
				this.ballast, this.backgroundNanos, newDisk, this.operatorNanos, newLeases, newMixedSessionLimits,
				newWitnesses);
	}

	/**
	 * Return whether checkpoints are taken and logs are truncated.
	 */
	boolean takesCheckpoints() {
		return this.checkpoints.intervalOps() != Integer.MAX_VALUE;
	}

	/**
	 * Return whether a member stores its persistent state on disk.
	 */
	public boolean isDurable(int memberId) {
		return this.disk != null && (this.disk.everywhere() || memberId % 2 == 1);
	}

	// Return a separate random source for one purpose, so that adding an option does not
	// change the runs of existing seeds.
	private static SplittableRandom random(long seed, int purpose) {
		return new SplittableRandom(seed * 31 + purpose);
	}

	/**
	 * Return whether the run with the given seed takes checkpoints.
	 */
	static boolean takesCheckpoints(long seed) {
		return random(seed, 1).nextInt(3) != 0;
	}

	private static CheckpointOptions checkpoints(long seed, long timeoutNanos) {
		if (!takesCheckpoints(seed)) {
			return Checkpointing.never();
		}
		SplittableRandom random = random(seed, 2);
		long intervalBytes = (random.nextInt(4) == 0) ? random.nextLong(100, 2000) : Long.MAX_VALUE;
		long intervalNanos = random.nextBoolean() ? 0 : random.nextLong(timeoutNanos / 4);
		long stateBytes = 2000 + ballast(seed).bytes();
		long retainedBytes = random.nextBoolean() ? random.nextLong(5000) : Long.MAX_VALUE;
		// Limit a transfer to about 100 messages, since one member may serve pages to all
		// others concurrently
		int pageBytes = (int) (stateBytes / 100)
				+ ((random.nextInt(3) == 0) ? random.nextInt(50, 500) : random.nextInt(500, 20_000));
		return new CheckpointOptions(random.nextInt(3, 61), intervalBytes, intervalNanos, random.nextInt(0, 51),
				retainedBytes, maxLogBytes(seed), pageBytes, random.nextBoolean() ? 0 : Long.MAX_VALUE,
				random.nextBoolean() ? random.nextLong(timeoutNanos, 20 * timeoutNanos) : Long.MAX_VALUE);
	}

	private static long maxLogBytes(long seed) {
		SplittableRandom random = random(seed, 11);
		return (random.nextInt(3) == 0) ? random.nextLong(1000, 20_000) : Long.MAX_VALUE;
	}

	private static Ballast ballast(long seed) {
		SplittableRandom random = random(seed, 3);
		if (!takesCheckpoints(seed) || random.nextInt(3) == 0) {
			return Ballast.NONE;
		}
		return new Ballast(random.nextInt(10, random.nextBoolean() ? 100 : 3000), random.nextInt(1, 20),
				random.nextInt(20, 2000));
	}

	/**
	 * Return whether the run with the given seed uses durable mode.
	 */
	static boolean isDurable(long seed) {
		return random(seed, 5).nextBoolean();
	}

	/**
	 * Return whether the run with the given seed reconfigures the group.
	 */
	public static boolean isChanging(long seed) {
		return seed % 3 != 0;
	}

	/**
	 * Return whether clients may send commands whose handlers take time.
	 */
	public boolean hasSlowHandlers() {
		return this.faultNanos == 0 || random(this.seed, 32).nextInt(4) == 0;
	}

	/**
	 * Return whether processes are throttled.
	 */
	public boolean throttles() {
		return random(this.seed, 33).nextInt(4) == 0;
	}

	/** Return whether sweeps of old pages are sometimes slow, or hang. */
	public boolean hasSlowSweeps() {
		return random(this.seed, 130).nextInt(3) == 0;
	}

	/**
	 * Return whether some commands run off the event loop.
	 */
	public boolean commandsOffTheLoop() {
		return this.faultNanos > 0 && random(this.seed, 12).nextBoolean();
	}

	/**
	 * Return whether members run different releases and are upgraded and rolled back.
	 */
	public boolean mixesReleases() {
		return runsMaps() || (this.faultNanos > 0 && random(this.seed, 13).nextInt(3) == 0);
	}

	/**
	 * Return whether an operator sets, changes and removes the limit of the replication
	 * quorum. It makes no difference to a group of up to three.
	 */
	public boolean changesQuorums() {
		return this.faultNanos > 0 && this.replicas > 3 && random(this.seed, 20).nextInt(4) != 0;
	}

	/**
	 * Return whether the clocks of one initial member run 20% fast or slow. Leases are
	 * safe only once that rate is measured. These runs therefore have no locks, which do
	 * not wait for a measurement. Nor are machines suspended, because a fast clock that
	 * stops can seem right, and they all run the same release.
	 */
	public boolean hasWrongClockRate() {
		return this.faultNanos > 0 && !mixesReleases() && !runsService() && random(this.seed, 30).nextInt(4) == 0;
	}

	/**
	 * Return whether most wall clocks step together. Runs with leases suspend machines,
	 * and a lease is not safe if the wall clock is set back meanwhile.
	 */
	public boolean stepsClocks() {
		return this.faultNanos > 0 && !this.leases && random(this.seed, 27).nextBoolean();
	}

	/**
	 * Return whether the run with the given seed uses leases.
	 */
	static boolean leases(long seed) {
		return random(seed, 8).nextBoolean();
	}

	/**
	 * Return whether members run the production service, with alarms and locks, alongside
	 * the recording service.
	 */
	public boolean runsService() {
		return runsService(this.seed);
	}

	/**
	 * Return whether the initial members are configured to restore a backup.
	 */
	public boolean restores() {
		return this.seed % SEEDS_PER_RESTORE == FIRST_RESTORE_SEED;
	}

	private static boolean runsService(long seed) {
		return seed % SEEDS_PER_SERVICE == FIRST_SERVICE_SEED;
	}

	/**
	 * Return whether members run the production service, with indexes, expiry, a
	 * migration and idempotency keys, alongside the recording service. These runs have no
	 * quota, which would keep an index from being built.
	 */
	public boolean runsMaps() {
		return this.faultNanos > 0 && runsMaps(this.seed);
	}

	private static boolean runsMaps(long seed) {
		return seed % SEEDS_PER_MAPS == FIRST_MAPS_SEED && seed % SEEDS_PER_QUOTA != FIRST_QUOTA_SEED
				&& !runsService(seed);
	}

	private static boolean hostsService(long seed) {
		return runsService(seed) || runsMaps(seed);
	}

	private static long operatorNanos(long seed, long timeoutNanos) {
		return isChanging(seed) ? random(seed, 7).nextLong(timeoutNanos / 4, 2 * timeoutNanos) : 0;
	}

	private static @Nullable DiskOptions disk(long seed, long timeoutNanos) {
		if (!isDurable(seed)) {
			return null;
		}
		DiskOptions disks = DiskOptions.random(random(seed, 6), timeoutNanos);
		return (random(seed, 10).nextInt(4) == 0) ? disks.atEverySecondMember() : disks;
	}

	private static long backgroundNanos(long seed) {
		SplittableRandom random = random(seed, 4);
		return random.nextBoolean() ? random.nextLong(MILLI) : random.nextLong(15 * MILLI);
	}

	public ReplicaOptions replicaOptions(int memberId, UUID processId, IntFunction<String> addresses,
			boolean mayBootstrap) {
		List<Member> members = new ArrayList<>();
		for (int id = 0; id < this.replicas; id++) {
			members.add(new Member(id, addresses.apply(id)));
		}
		boolean lowerLimits = this.mixedSessionLimits && memberId % 2 == 1;
		int window = lowerLimits ? (this.clientWindow + 1) / 2 : this.clientWindow;
		int sessions = lowerLimits ? (this.maxSessions + 1) / 2 : this.maxSessions;
		ReplicaTiming timing = new ReplicaTiming(this.viewChangeTimeoutNanos / 10, this.viewChangeTimeoutNanos,
				this.leases);
		ReplicaLimits limits = new ReplicaLimits(this.maxRequestsInFlight, this.maxBatch, this.maxBatchBytes, window,
				sessions, this.maxReplyBytes, this.minSessionIdleNanos, MAX_COMMAND_BYTES,
				hasSlowHandlers() ? 2 * this.viewChangeTimeoutNanos : LONGEST_COMMAND * this.backgroundNanos,
				stateQuotaBytes(memberId), QuotaSource.Reason.SETTING, (bytes) -> Optional.empty());
		return new ReplicaOptions(memberId, processId, new Configuration(0, members), mayBootstrap, timing, limits,
				this.checkpoints);
	}

	/**
	 * Return the state quota of a member. In some runs, the members have different
	 * quotas, all smaller than what the workload writes.
	 */
	long stateQuotaBytes(int memberId) {
		return (this.seed % SEEDS_PER_QUOTA == FIRST_QUOTA_SEED) ? largestStateQuotaBytes() / (1 + memberId % 2)
				: Long.MAX_VALUE;
	}

	public long largestStateQuotaBytes() {
		return (this.seed % SEEDS_PER_QUOTA == FIRST_QUOTA_SEED) ? SMALLEST_QUOTA_BYTES + ballast().bytes() / 2
				: Long.MAX_VALUE;
	}

	public ClientOptions clientOptions() {
		return new ClientOptions(this.clientWindow, 100, 100 * MAX_COMMAND_BYTES, this.viewChangeTimeoutNanos / 4,
				this.viewChangeTimeoutNanos, this.viewChangeTimeoutNanos / 4);
	}

	public long requestTimeoutNanos() {
		return 5 * this.viewChangeTimeoutNanos;
	}

	private static long rate(SplittableRandom random, long min, long max) {
		return (random.nextInt(3) == 0) ? 0 : random.nextLong(min, max);
	}

}
