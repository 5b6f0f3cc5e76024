package dev.viewstamped.simulator.recovery;

import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.simulator.SimulatorOptions;

/**
 * The group of a run.
 *
 * @param size the number of members
 * @param automatic whether the replicas continue by themselves
 * @param lastKind the kind of the member with the highest ID
 * @param checkpointInterval the number of entries between checkpoints
 * @param backgroundNanos the mean duration of a background task
 */
record RecoveryOptions(long seed, int size, boolean durable, boolean automatic, MemberKind lastKind,
		int checkpointInterval, long backgroundNanos) {

	static final long TIMEOUT_NANOS = 200_000_000;

	private static final int[] SIZES = { 3, 3, 3, 5, 5, 4, 2 };

	static RecoveryOptions fromSeed(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		int size = SIZES[random.nextInt(SIZES.length)];
		MemberKind kind = (size > 2 && random.nextInt(4) == 0) ? MemberKind.values()[1 + random.nextInt(2)]
				: MemberKind.FULL;
		return new RecoveryOptions(seed, size, random.nextBoolean(), random.nextInt(3) == 0, kind,
				random.nextBoolean() ? random.nextInt(3, 40) : 1000, random.nextLong(100_000, 20_000_000));
	}

	static RecoveryOptions of(int size) {
		return new RecoveryOptions(1, size, false, false, MemberKind.FULL, 10, 1_000_000);
	}

	RecoveryOptions withDisks() {
		return new RecoveryOptions(this.seed, this.size, true, this.automatic, this.lastKind, this.checkpointInterval,
				this.backgroundNanos);
	}

	RecoveryOptions continuing() {
		return new RecoveryOptions(this.seed, this.size, this.durable, true, this.lastKind, this.checkpointInterval,
				this.backgroundNanos);
	}

	RecoveryOptions withWitness(MemberKind kind) {
		return new RecoveryOptions(this.seed, this.size, this.durable, this.automatic, kind, this.checkpointInterval,
				this.backgroundNanos);
	}

	RecoveryOptions withSlowBackground() {
		return new RecoveryOptions(this.seed, this.size, this.durable, this.automatic, this.lastKind, 1000,
				20 * TIMEOUT_NANOS);
	}

	/**
	 * Return the setting of restarted processes. The marker of a StatefulSet has the same
	 * effect as {@code NEVER}, which stories use.
	 */
	Bootstrap bootstrap() {
		return (this.seed % 5 >= 3) ? Bootstrap.AUTO : Bootstrap.NEVER;
	}

	static String address(int memberId) {
		return "member" + memberId + ":8080";
	}

	ReplicaOptions replicaOptions(int memberId, UUID processId, boolean mayBootstrap) {
		List<Member> members = IntStream.range(0, this.size).mapToObj((id) -> new Member(id, address(id))).toList();
		ReplicaOptions usual = SimulatorOptions.quiet(this.seed, this.size)
			.replicaOptions(0, processId, RecoveryOptions::address, false);
		return new ReplicaOptions((memberId < this.size) ? memberId : 0, processId, new Configuration(0, members),
				mayBootstrap, new ReplicaTiming(TIMEOUT_NANOS / 10, TIMEOUT_NANOS, this.seed % 2 == 0), usual.limits(),
				new CheckpointOptions(this.checkpointInterval, Long.MAX_VALUE, 0, 5, 1 << 20, 1 << 20, 2000,
						(this.seed % 2 == 0) ? 0 : Long.MAX_VALUE, Long.MAX_VALUE))
			.withKind((memberId == this.size - 1) ? this.lastKind : MemberKind.FULL)
			.withPolicy(PolicySettings.resolve(Peers.LISTED, this.durable, bootstrap(),
					this.automatic ? OnStateLoss.CONTINUE : null, null, false));
	}

}
