package dev.viewstamped.simulator.autopilot.fleet;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;

/**
 * The settings that all instances of a run share. Times are those of production.
 *
 * @param members how many instances vote
 * @param checkpointInterval the number of entries between checkpoints
 */
public record FleetOptions(long seed, int members, long replaceAfterNanos, boolean durable, boolean leases,
		int checkpointInterval) {

	public static final long SECOND = 1_000_000_000;

	public static final FleetOptions DEFAULTS = new FleetOptions(1, 3, 10 * SECOND, false, false, 10);

	static final long DRAIN_TIMEOUT_NANOS = 20 * SECOND;

	static final int MAX_REQUESTS = 32;

	static final int MAX_SESSIONS = 24;

	static final int MAX_COMMAND_BYTES = 1000;

	public static FleetOptions fromSeed(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		int dice = random.nextInt(40);
		return new FleetOptions(seed, (dice == 0) ? 7 : (dice < 6) ? 5 : 3,
				(dice % 4 == 3) ? DEFAULTS.replaceAfterNanos : random.nextLong(2 * SECOND, 4 * SECOND),
				random.nextInt(4) == 0, random.nextInt(4) == 0, random.nextBoolean() ? random.nextInt(5, 40) : 1000);
	}

	public FleetOptions inMemory() {
		return new FleetOptions(this.seed, this.members, this.replaceAfterNanos, false, this.leases,
				this.checkpointInterval);
	}

	/** Return the options in durable mode, where some groups have only one voter. */
	public FleetOptions onDisk() {
		return new FleetOptions(this.seed, (this.seed % 11 == 0) ? 1 : this.members, this.replaceAfterNanos, true,
				this.leases, this.checkpointInterval);
	}

	public FleetOptions withMembers(int count) {
		return new FleetOptions(this.seed, count, this.replaceAfterNanos, this.durable, this.leases,
				this.checkpointInterval);
	}

	/**
	 * Return the settings of a process that has no group yet.
	 */
	ReplicaOptions replicaOptions(Template template, String location, UUID processId) {
		int release = template.release;
		long heapBytes = template.heapBytes;
		return new ReplicaOptions(0, processId, new Configuration(0, List.of(new Member(0, ""))), false,
				new ReplicaTiming(SECOND / 10, SECOND, this.leases),
				new ReplicaLimits(MAX_REQUESTS, 16, 1 << 14, 8, MAX_SESSIONS, 1 << 20, 0, MAX_COMMAND_BYTES, SECOND,
						template.quotaBytes, QuotaSource.Reason.SETTING,
						(bytes) -> (bytes > heapBytes) ? Optional.of("The heap is too small") : Optional.empty()),
				new CheckpointOptions(this.checkpointInterval, Long.MAX_VALUE, 0, 5, 1 << 20, 1 << 20, 2000,
						(this.seed % 2 == 0) ? 0 : Long.MAX_VALUE, Long.MAX_VALUE))
			.withUpgrades(new UpgradeOptions(new Build(new Versions(Versions.NEWEST_PROTOCOL, release), release + ".0"),
					2 * SECOND, true))
			.withAutopilot(new AutopilotOptions(template.members, this.replaceAfterNanos, DRAIN_TIMEOUT_NANOS, location,
					template.missingVolume, null))
			.withPolicy(template.policy());
	}

}
