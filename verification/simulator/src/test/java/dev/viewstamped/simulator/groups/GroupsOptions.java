package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import dev.viewstamped.simulator.network.PacketOptions;

/**
 * The options of one run with several groups.
 *
 * @param seed the seed
 * @param sizes the number of members of each group
 * @param keys the partition keys
 * @param durable whether the members have disks
 * @param viewChangeTimeoutNanos how long a primary may be silent before it is suspected
 * @param packets the network settings during the fault phase
 * @param faultNanos the duration of the fault phase
 * @param callIntervalNanos the mean interval between calls
 * @param ambushProbability how likely a step of a transaction is followed by a fault
 * @param clientWindow the maximum number of requests in flight per session
 * @param checkpointInterval the number of entries between checkpoints
 * @param inlineHandlers whether handlers run on the event loop once they have been fast
 * @param oversizedCommands whether some commands write more than a participant accepts
 * @param groupSkewNanos how far the clocks of two groups may be apart, besides the skew
 * of each machine
 */
record GroupsOptions(long seed, List<Integer> sizes, List<String> keys, boolean durable, long viewChangeTimeoutNanos,
		PacketOptions packets, long faultNanos, long callIntervalNanos, double ambushProbability, int clientWindow,
		int checkpointInterval, boolean inlineHandlers, boolean oversizedCommands, long groupSkewNanos) {

	static final int MAX_COMMAND_BYTES = 1 << 20;

	private static final long MILLI = 1_000_000;

	private static final int SEEDS_PER_OVERSIZED = 20;

	static GroupsOptions fromSeed(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		List<Integer> sizes = IntStream.range(0, random.nextInt(2, 5))
			.mapToObj((number) -> (random.nextInt(3) == 0) ? 1 : 3)
			.toList();
		long timeout = random.nextLong(100, 300) * MILLI;
		PacketOptions packets = new PacketOptions(random.nextLong(50_000, MILLI / 2),
				random.nextLong(100_000, 2 * MILLI), random.nextBoolean() ? random.nextDouble(0.01) : 0, 3 * timeout,
				random.nextBoolean() ? random.nextDouble(0.05) : 0, random.nextBoolean() ? random.nextDouble(0.1) : 0,
				0.5, 1000);
		return new GroupsOptions(seed, sizes, keys(random), random.nextInt(3) == 0, timeout, packets,
				random.nextLong(2500, 4500) * MILLI, random.nextLong(6, 25) * MILLI,
				(random.nextInt(4) == 0) ? 0 : random.nextDouble(0.04), 1 << random.nextInt(5),
				random.nextBoolean() ? random.nextInt(30, 200) : Integer.MAX_VALUE, random.nextInt(4) != 0,
				random.nextInt(SEEDS_PER_OVERSIZED) == 0, random.nextLong(1, 3000) * MILLI);
	}

	/**
	 * Return the options for a story, which has no random faults.
	 */
	static GroupsOptions quiet(List<Integer> sizes, List<String> keys, boolean durable, int clientWindow) {
		return quiet(sizes, keys, durable, clientWindow, 200 * MILLI);
	}

	static GroupsOptions quiet(List<Integer> sizes, List<String> keys, boolean durable, int clientWindow,
			long viewChangeTimeoutNanos) {
		return new GroupsOptions(1, sizes, keys, durable, viewChangeTimeoutNanos, PacketOptions.reliable(), 0, 0, 0,
				clientWindow, Integer.MAX_VALUE, true, false, 0);
	}

	/**
	 * Choose keys, of which two share a slot.
	 */
	private static List<String> keys(SplittableRandom random) {
		List<String> keys = new ArrayList<>();
		for (int count = random.nextInt(4, 14); keys.size() < count;) {
			String kind = List.of(Ledger.LARGE_ROWS, Ledger.LARGE_LIST, "k", "k", "k", "k").get(random.nextInt(6));
			keys.add(kind + (char) ('a' + keys.size()) + random.nextInt(1000));
		}
		int slot = Partition.of(keys.get(0)).slot();
		keys.add(IntStream.iterate(0, (number) -> number + 1)
			.mapToObj((number) -> "s" + number)
			.filter((key) -> Partition.of(key).slot() == slot)
			.findFirst()
			.orElseThrow());
		return List.copyOf(keys);
	}

	long backgroundNanos() {
		return MILLI / 2;
	}

	long diskNanos() {
		return MILLI / 2;
	}

	Duration commandTimeout() {
		return Duration.ofNanos(4 * this.viewChangeTimeoutNanos);
	}

	Duration requestTimeout() {
		return Duration.ofNanos(8 * this.viewChangeTimeoutNanos);
	}

	ReplicaOptions replicaOptions(int memberId, UUID processId, Configuration configuration, boolean mayBootstrap,
			int level, long quotaBytes) {
		ReplicaTiming timing = new ReplicaTiming(this.viewChangeTimeoutNanos / 5, this.viewChangeTimeoutNanos, false);
		ReplicaLimits limits = new ReplicaLimits(256, 16, 1 << 20, this.clientWindow, 256, 1 << 24,
				requestTimeout().toNanos(), MAX_COMMAND_BYTES, commandTimeout().toNanos(), quotaBytes,
				QuotaSource.Reason.SETTING, (bytes) -> Optional.empty());
		CheckpointOptions checkpoints = new CheckpointOptions(this.checkpointInterval, Long.MAX_VALUE, 0, 10,
				Long.MAX_VALUE, Long.MAX_VALUE, 1 << 16, (this.seed % 2 == 0) ? 0 : Long.MAX_VALUE, Long.MAX_VALUE);
		return new ReplicaOptions(memberId, processId, configuration, mayBootstrap, timing, limits, checkpoints)
			.withUpgrades(new UpgradeOptions(new Build(new Versions(Versions.NEWEST_PROTOCOL, level), ""), 0));
	}

	ClientOptions clientOptions() {
		return new ClientOptions(this.clientWindow, 1000, MAX_COMMAND_BYTES, this.viewChangeTimeoutNanos / 4,
				this.viewChangeTimeoutNanos, this.viewChangeTimeoutNanos / 2);
	}

}
