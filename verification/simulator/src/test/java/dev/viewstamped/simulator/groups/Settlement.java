package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.Reservations;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.simulator.groups.Calls.Timer;
import dev.viewstamped.simulator.groups.Ledger.Access;
import dev.viewstamped.simulator.groups.Ledger.Ending;
import org.jspecify.annotations.Nullable;

/**
 * The checks that follow the faults: the groups finish what they have begun, and serve
 * every partition.
 * <p>
 * No lock, decision, pause, timer, expired entry or leftover may remain. Only the
 * partitions that a lost group had or had locked need not be served.
 */
record Settlement(Deployment deployment) {

	static final String NAME = "L10-LIVENESS-SETTLED";

	static final Duration LIMIT = Duration.ofSeconds(20);

	private static final List<String> TRANSIENT_TREES = List.of(ShardTrees.LOCKS, Ownership.LOCKED,
			ShardTrees.DECISIONS, Reservations.TREE, ShardTrees.PAUSE);

	/**
	 * Run until no lock, decision, pause, timer, expired entry or leftover remains, and
	 * all slots are where they belong.
	 */
	void await() {
		this.deployment.runUntil(NAME, LIMIT, this::shortfall);
	}

	private @Nullable String shortfall() {
		CommittedState committed = this.deployment.committed();
		List<SimulatedGroup> groups = this.deployment.groups().stream().filter(SimulatedGroup::isStarted).toList();
		GroupDirectory directory = committed.group(0).directory();
		if (((directory != null) ? directory.groups().size() : 1) != groups.size()) {
			return "%d groups run, but the directory is %s".formatted(groups.size(), directory);
		}
		for (Timer timer : this.deployment.calls().timers()) {
			if (timer.isPending(committed::hasTakenEffect)) {
				return timer + " has not run";
			}
		}
		List<Function<StoredGroup, @Nullable String>> goals = List.of(this::unfinishedWork,
				(group) -> misplacedSlot(group, directory), this::leftover);
		for (Function<StoredGroup, @Nullable String> goal : goals) {
			for (SimulatedGroup group : groups) {
				String missing = goal.apply(committed.group(group.number()));
				if (missing != null) {
					return "group " + group.number() + " " + missing;
				}
			}
		}
		return null;
	}

	private @Nullable String unfinishedWork(StoredGroup group) {
		for (String tree : TRANSIENT_TREES) {
			if (group.size(tree) > 0) {
				return "has entries in " + tree;
			}
		}
		return null;
	}

	private static @Nullable String misplacedSlot(StoredGroup group, @Nullable GroupDirectory directory) {
		if (!Objects.equals(group.directory(), directory)) {
			return "has the directory " + group.directory();
		}
		long[] versions = group.versions();
		for (int slot = 0; slot < Partition.SLOTS && directory != null; slot++) {
			if ((versions[slot] > 0) != (directory.homeOf(slot) == group.number())) {
				return ((versions[slot] > 0) ? "still owns slot " : "does not own slot ") + slot;
			}
		}
		return null;
	}

	private @Nullable String leftover(StoredGroup group) {
		long notes = 0;
		for (String key : this.deployment.options().keys()) {
			int slot = Partition.of(key).slot();
			if (group.version(slot) > 0) {
				notes += group.list(key).stream().filter(Ledger::leavesNote).count();
			}
			else if (!group.entriesOf(slot, 0).isEmpty()) {
				return "has the leftovers " + group.entriesOf(slot, 0).keySet();
			}
		}
		if (group.size(Ledger.NOTES) != notes) {
			return "has %d notes, of which only %d are meant to last".formatted(group.size(Ledger.NOTES), notes);
		}
		return Stream.of("vr.timers", "vr.timer.owners", "vr.timer.parked", "vr.timer.failures")
			.filter((tree) -> group.size(tree) > 0)
			.map((tree) -> "has entries in " + tree)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Check that a command on the given partitions succeeds, and read each of them.
	 */
	void serve(Application caller, List<String> keys) {
		Calls calls = this.deployment.calls();
		untilSuccess("a command on " + keys,
				() -> calls.update(caller, keys, calls.plan(keys, keys.size(), Access.NONE, true, Ending.RETURN)));
		keys.forEach((key) -> untilSuccess("a query on " + key, () -> calls.look(caller, List.of(key), true)));
	}

	void untilSuccess(String name, Supplier<CompletableFuture<?>> call) {
		List<CompletableFuture<?>> calls = new ArrayList<>(List.of(call.get()));
		this.deployment.runUntil("L10-LIVENESS-SERVED", LIMIT, () -> {
			CompletableFuture<?> latest = calls.get(calls.size() - 1);
			if (latest.isCompletedExceptionally()) {
				calls.add(call.get());
			}
			return (latest.isDone() && !latest.isCompletedExceptionally()) ? null
					: name + " has not succeeded in " + calls.size() + " calls";
		});
	}

}
