package dev.viewstamped.simulator.story;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.process.WitnessOptions;

/**
 * Builds a {@link Story} about a group with a witness.
 */
public final class WitnessStories {

	private final int replicas;

	private final Map<Integer, MemberKind> witnesses = new TreeMap<>();

	private long maxLogBytes = 1 << 20;

	private long seed = 1;

	private UnaryOperator<SimulatorOptions> storage = UnaryOperator.identity();

	private CheckpointOptions checkpoints = Checkpointing.never();

	private WitnessStories(int replicas) {
		this.replicas = replicas;
	}

	/**
	 * Begin with a group of full members in memory mode that takes no checkpoints.
	 */
	public static WitnessStories groupOf(int replicas) {
		return new WitnessStories(replicas);
	}

	public WitnessStories with(int member, MemberKind kind) {
		this.witnesses.put(member, kind);
		return this;
	}

	public WitnessStories durable(boolean durable) {
		this.storage = (options) -> durable ? options.with(DiskOptions.quiet()) : options;
		return this;
	}

	/**
	 * Set the bound of a witness that keeps only the log.
	 */
	public WitnessStories maxLogBytes(long bytes) {
		this.maxLogBytes = bytes;
		return this;
	}

	/**
	 * Make the members with state truncate their logs after every few entries.
	 */
	public WitnessStories shortLogs() {
		return with(CheckpointsEvery.ops(2));
	}

	public WitnessStories with(CheckpointsEvery every) {
		this.checkpoints = every.options();
		return this;
	}

	/**
	 * Configure the members to restore a backup.
	 */
	public WitnessStories restoring() {
		this.seed = SimulatorOptions.FIRST_RESTORE_SEED;
		return this;
	}

	/**
	 * Start the story once all members have committed a first command, and have told each
	 * other so.
	 */
	public Story start() {
		SimulatorOptions options = SimulatorOptions.quiet(this.seed, this.replicas)
			.with(this.checkpoints)
			.with(new WitnessOptions(this.witnesses, MemberKind.LOG_WITNESS, this.maxLogBytes));
		return new Story(this.storage.apply(options))
			.eventually("the group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == this.replicas)
			.writes(1)
			.later(0.4);
	}

	/**
	 * Set the kind of the machine that joins next and receives the given ID.
	 */
	public static Consumer<Cluster> willJoinAs(int id, MemberKind kind) {
		return (cluster) -> cluster.witnesses().setKind(ChangeStory.address(id), kind);
	}

	/**
	 * Set the kind of a member's next process. Its disk stays as it is.
	 */
	public static Consumer<Cluster> willRestartAs(int member, MemberKind kind) {
		return (cluster) -> cluster.witnesses().setKind(cluster.replica(member).address(), kind);
	}

}
