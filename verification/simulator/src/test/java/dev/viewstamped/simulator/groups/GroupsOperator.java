package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import org.jspecify.annotations.Nullable;

/**
 * Adds groups, drains them, stops those that have retired, and takes backups.
 */
final class GroupsOperator {

	private static final long MILLI = 1_000_000;

	private static final long WATCH_NANOS = 50 * MILLI;

	private final Deployment deployment;

	private final SplittableRandom random;

	private final List<Cut> cuts = new ArrayList<>();

	private boolean active;

	/** The group that is to be drained, and has yet to be stopped. */
	private @Nullable SimulatedGroup draining;

	private Future<?> drainRequest = CompletableFuture.completedFuture(null);

	GroupsOperator(Deployment deployment) {
		this.deployment = deployment;
		this.random = deployment.splitRandom();
	}

	void start() {
		this.active = true;
		long intervalNanos = this.random.nextLong(200, 1000) * MILLI;
		repeat(intervalNanos, this::resize);
		if (this.random.nextBoolean()) {
			repeat(this.random.nextLong(500, 2000) * MILLI, this::takeBackup);
		}
	}

	/**
	 * Start nothing new.
	 */
	void stop() {
		this.active = false;
	}

	private void repeat(long intervalNanos, Runnable action) {
		this.deployment.events().after(this.random.nextLong(2 * intervalNanos), () -> {
			if (this.active) {
				action.run();
				repeat(intervalNanos, action);
			}
		});
	}

	/**
	 * A group may be drained as soon as it is listed, while slots still move to it.
	 */
	private void resize() {
		int count = (int) this.deployment.groups().stream().filter(SimulatedGroup::isStarted).count();
		if (this.draining != null) {
			return;
		}
		if (count < this.deployment.groups().size() && (count == 1 || this.random.nextInt(3) != 0)) {
			this.deployment.log().note("group " + count + " is added");
			this.deployment.group(count).start();
		}
		else if (entryOf(count - 1) != null && this.random.nextBoolean()) {
			drain(this.deployment.group(count - 1));
		}
	}

	/**
	 * Drain the highest group, and stop it once it has left the directory.
	 */
	void drain(SimulatedGroup group) {
		this.deployment.log().note("group " + group.number() + " is to be drained");
		this.draining = group;
		watchDrain(group);
	}

	/**
	 * Take over the drain that was in progress when a restored cut was taken, if any.
	 */
	void finishDrain() {
		for (SimulatedGroup group : this.deployment.groups()) {
			ShardEntry entry = entryOf(group.number());
			if (group.isStarted() && (entry == null || entry.draining())) {
				drain(group);
			}
		}
	}

	private void watchDrain(SimulatedGroup group) {
		ShardEntry entry = entryOf(group.number());
		if (entry == null) {
			this.deployment.log().note("group " + group.number() + " has retired, and is stopped");
			this.deployment.count(Situation.GROUP_RETIRED);
			group.discardState();
			this.deployment.committed().forget(group.number());
			this.draining = null;
			return;
		}
		if (!entry.draining() && this.drainRequest.isDone()) {
			this.drainRequest = this.deployment.client().admin().drain(group.number());
		}
		this.deployment.events().after(WATCH_NANOS, () -> watchDrain(group));
	}

	private @Nullable ShardEntry entryOf(int number) {
		GroupDirectory directory = this.deployment.committed().group(0).directory();
		return (directory != null) ? directory.entry(number) : null;
	}

	private void takeBackup() {
		List<Application> callers = this.deployment.callers();
		Cut cut = new Cut(this.deployment, callers.get(this.random.nextInt(callers.size())));
		this.cuts.add(cut);
		cut.start(Duration.ofMillis(this.random.nextLong(20, 800)), this.random.nextInt(5) == 0);
	}

	boolean isIdle() {
		return this.draining == null && this.cuts.stream().allMatch(Cut::hasEnded);
	}

	List<Cut> validCuts() {
		return this.cuts.stream().filter(Cut::isValid).toList();
	}

}
