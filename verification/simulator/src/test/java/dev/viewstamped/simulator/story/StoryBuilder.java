package dev.viewstamped.simulator.story;

import java.util.function.Function;
import java.util.stream.IntStream;

import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.disk.DiskOptions;

/**
 * The options of the group with which a {@link Story} begins.
 */
public final class StoryBuilder {

	private final int replicas;

	private long seed = 1;

	private boolean singleEntries;

	private Function<SimulatorOptions, SimulatorOptions> changes = Function.identity();

	StoryBuilder(int replicas) {
		this.replicas = replicas;
	}

	/** Give even IDs a state quota of 4,096 bytes, and odd IDs half of that. */
	public StoryBuilder withQuotas() {
		this.seed = SimulatorOptions.FIRST_QUOTA_SEED;
		return this;
	}

	/** Configure the members to restore a backup. */
	public StoryBuilder restoring() {
		this.seed = SimulatorOptions.FIRST_RESTORE_SEED;
		return this;
	}

	/** Send each entry in a separate message. */
	public StoryBuilder withSingleEntries() {
		this.singleEntries = true;
		return this;
	}

	public StoryBuilder durable() {
		return change((options) -> options.with(DiskOptions.quiet()));
	}

	/** Use durable mode only at the members with odd IDs. */
	public StoryBuilder durableAtEverySecondMember() {
		return change((options) -> options.with(DiskOptions.quiet().atEverySecondMember()));
	}

	public StoryBuilder withLeases() {
		return change(SimulatorOptions::withLeases);
	}

	/** Let odd IDs allow half as many requests in flight, and half as many sessions. */
	public StoryBuilder withMixedSessionLimits() {
		return change(SimulatorOptions::withMixedSessionLimits);
	}

	public StoryBuilder with(CheckpointsEvery checkpoints) {
		return change((options) -> options.with(checkpoints.options()));
	}

	private StoryBuilder change(Function<SimulatorOptions, SimulatorOptions> change) {
		this.changes = this.changes.andThen(change);
		return this;
	}

	/** Start the story with new processes that have not bootstrapped yet. */
	public Story start() {
		return new Story(options());
	}

	/**
	 * Start the story once the group is formed, the durable members have stored that, and
	 * the primary has its lease, if it uses one.
	 */
	public Story bootstrap() {
		SimulatorOptions options = options();
		Story story = Story.bootstrapped(options);
		long disks = IntStream.range(0, this.replicas).filter((id) -> options.isDurable(id)).count();
		if (disks > 0) {
			story.eventually("the entry is on all disks",
					(cluster) -> cluster.count((replica) -> replica.memberState().isOnDisk()) == disks);
		}
		return options.leases() ? story.withLease() : story;
	}

	private SimulatorOptions options() {
		return this.changes.apply(this.singleEntries ? SimulatorOptions.quiet(this.seed, this.replicas, 1)
				: SimulatorOptions.quiet(this.seed, this.replicas));
	}

}
