package dev.viewstamped.simulator.groups;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.simulator.SimulationFailure;
import org.jspecify.annotations.Nullable;

/**
 * One random run of an application with several groups, determined by a seed. Calls,
 * faults and an operator act at the same time. Then the groups must settle, and the
 * history of the calls must be strictly serializable.
 */
public final class GroupsRun {

	private static final int RUNS_PER_LOST_GROUP = 5;

	private static final int RUNS_PER_RESTORE = 2;

	private static final int SEEDS_PER_IDLE_START = 7;

	private final Deployment deployment;

	private final SplittableRandom random;

	private final GroupsWorkload workload;

	private final GroupsOperator operator;

	private final Settlement settlement;

	GroupsRun(GroupsOptions options, boolean printing) {
		this.deployment = new Deployment(options, printing);
		this.random = this.deployment.splitRandom();
		this.workload = new GroupsWorkload(this.deployment);
		this.operator = new GroupsOperator(this.deployment);
		this.settlement = new Settlement(this.deployment);
	}

	/**
	 * Perform runs with consecutive seeds until one fails.
	 * @param firstSeed the first seed
	 * @param seeds the maximum number of runs
	 * @return the first failure, or {@code null} if there is none
	 */
	public static @Nullable Throwable firstFailure(long firstSeed, long seeds) {
		for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
			try {
				new GroupsRun(GroupsOptions.fromSeed(seed), false).run();
			}
			catch (SimulationFailure ex) {
				return ex;
			}
		}
		return null;
	}

	/**
	 * Perform the run.
	 * @throws SimulationFailure if a check fails
	 */
	Report run() {
		this.deployment.checked(() -> {
			injectFaults();
			SimulatedGroup victim = (this.random.nextInt(RUNS_PER_LOST_GROUP) == 0) ? chooseVictim() : null;
			if (victim != null) {
				loseState(victim);
			}
			else {
				settle();
			}
			this.deployment.calls().history().check();
			List<Cut> cuts = this.operator.validCuts();
			if (victim == null && !cuts.isEmpty() && this.random.nextInt(RUNS_PER_RESTORE) == 0) {
				restore(cuts.get(this.random.nextInt(cuts.size())));
			}
		});
		return new Report(this.deployment.counts(), this.deployment.log().steps(), this.deployment.events().nowNanos(),
				this.deployment.log().hash());
	}

	private void injectFaults() {
		List<SimulatedGroup> groups = this.deployment.groups();
		groups.subList(0, 1 + this.random.nextInt(groups.size())).forEach(SimulatedGroup::start);
		this.workload.start();
		if (this.deployment.options().seed() % SEEDS_PER_IDLE_START == 3) {
			becomeIdle();
		}
		this.operator.start();
		this.deployment.faults().start();
		this.deployment.runFor(this.deployment.options().faultNanos());
		this.operator.stop();
	}

	/** Pause the calls, so that the first faults and transactions meet idle groups. */
	private void becomeIdle() {
		long timeoutNanos = this.deployment.options().viewChangeTimeoutNanos();
		this.deployment.runFor(4 * timeoutNanos);
		this.workload.setPaused(true);
		this.deployment.runFor(6 * timeoutNanos);
		this.deployment.groups()
			.stream()
			.map(SimulatedGroup::primary)
			.filter((primary) -> primary != null && primary.replica().isGroupSteady())
			.forEach((primary) -> this.deployment.count(Situation.IDLE_GROUP));
		this.deployment.events().after(this.random.nextLong(2 * timeoutNanos), () -> this.workload.setPaused(false));
	}

	private void settle() {
		this.deployment.faults().stop();
		this.workload.stop();
		this.deployment.runUntil(Settlement.NAME, Settlement.LIMIT, () -> !this.workload.isIdle() ? "calls are pending"
				: !this.operator.isIdle() ? "a group is still draining" : null);
		this.settlement.await();
		Application client = this.deployment.client();
		List<String> keys = this.deployment.options().keys();
		this.settlement.serve(client, keys);
		this.settlement.untilSuccess("a query on all lists",
				() -> this.deployment.calls().look(client, this.deployment.committed().names(), false));
		this.settlement.untilSuccess("a scan", () -> this.deployment.calls().scan(client));
		this.deployment.calls()
			.timers()
			.stream()
			.filter((timer) -> this.deployment.committed().hasTakenEffect(timer.token()))
			.forEach((timer) -> this.deployment.count(Situation.TIMER_RUN));
	}

	/**
	 * Choose a group that has registered. A new group 0 is found out only by another
	 * group that has done so, and that has not retired.
	 */
	private @Nullable SimulatedGroup chooseVictim() {
		GroupDirectory directory = this.deployment.committed().group(0).directory();
		if (directory == null || !this.operator.isIdle() || this.deployment.committed().group(1).directory() == null) {
			return null;
		}
		return this.deployment.group(this.random.nextInt(directory.groups().size()));
	}

	/**
	 * Lose a group in the midst of its transactions, and form it again. The new group
	 * must stop. The others must never take its silence or its answers for an abort, and
	 * must go on serving the partitions that it had not locked.
	 */
	private void loseState(SimulatedGroup victim) {
		this.deployment.count(Situation.LOST_GROUP);
		victim.loseState();
		this.deployment.faults().stop();
		if (victim.number() == 0) {
			// Until it is found out, a new group 0 would serve callers that know no
			// directory
			this.workload.stop();
			this.deployment.runFor(this.deployment.options().requestTimeout().toNanos());
		}
		victim.start();
		this.deployment.runUntil("L10-LIVENESS-REPLACED", Settlement.LIMIT,
				() -> (victim.primary() == null
						&& victim.members().stream().anyMatch((member) -> member.report().status() == Status.STOPPED))
								? null : "the new group " + victim.number() + " has not stopped");
		this.workload.stop();
		this.deployment.runFor(2 * this.deployment.options().requestTimeout().toNanos());
		CommittedState committed = this.deployment.committed();
		for (SimulatedGroup group : this.deployment.groups()) {
			List<String> keys = this.deployment.options()
				.keys()
				.stream()
				.filter((key) -> committed.ownerOf(key).number() == group.number() && !committed.isLocked(key))
				.toList();
			if (group != victim && !keys.isEmpty()) {
				this.settlement.serve(group.members().get(0).application(), keys);
			}
		}
	}

	/**
	 * The history ends here, since a restore takes acknowledged calls back. The committed
	 * state is still checked.
	 */
	private void restore(Cut cut) {
		cut.restore();
		this.deployment.runUntil(Settlement.NAME, Settlement.LIMIT, () -> {
			GroupDirectory directory = this.deployment.committed().group(0).directory();
			boolean resumed = this.deployment.committed().group(0).size(ShardTrees.PAUSE) == 0;
			return resumed ? null : "group 0 has not resumed, and has the directory " + directory;
		});
		this.operator.finishDrain();
		this.deployment.runUntil(Settlement.NAME, Settlement.LIMIT,
				() -> this.operator.isIdle() ? null : "a group is still draining");
		this.settlement.await();
		this.settlement.serve(this.deployment.group(0).members().get(0).application(),
				this.deployment.options().keys());
	}

	/**
	 * What a run has done. The same seed always gives the same report.
	 */
	record Report(Map<Situation, Long> counts, long steps, long simulatedNanos, long hash) {
	}

}
