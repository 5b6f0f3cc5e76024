package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.routing.ShardAdmin;
import dev.viewstamped.simulator.check.InvariantViolation;

/**
 * One attempt at a backup of all groups: it pauses them, captures the state of each once
 * that has no lock and no decision, and resumes them. If all states belong to the cut,
 * they must fit together.
 */
final class Cut {

	private static final long MAX_POLL_NANOS = 60_000_000;

	private static final int MAX_POLLS = 20;

	private final Deployment deployment;

	private final Application caller;

	private final SplittableRandom random;

	private final UUID id;

	private final List<ShardEntry> groups;

	private final SortedMap<Integer, CapturedState> states = new TreeMap<>();

	private int polls;

	private boolean valid;

	private boolean ended;

	Cut(Deployment deployment, Application caller) {
		this.deployment = deployment;
		this.caller = caller;
		this.random = deployment.splitRandom();
		this.id = new UUID(this.random.nextLong(), this.random.nextLong());
		this.groups = caller.topology().groups();
	}

	/**
	 * Pause the groups.
	 * @param maxTime when the pauses end by themselves, which may be too early
	 * @param abandoned whether to leave it at that
	 */
	void start(Duration maxTime, boolean abandoned) {
		this.deployment.log().note("a cut begins");
		ShardAdmin admin = this.caller.admin();
		CompletableFuture
			.allOf(this.groups.stream()
				.map((group) -> admin.pause(group, this.id, maxTime))
				.toArray(CompletableFuture<?>[]::new))
			.whenComplete((paused, failure) -> this.caller.process().handOver(() -> {
				if (abandoned) {
					this.deployment.count(Situation.ABANDONED_PAUSE);
					this.ended = true;
				}
				else if (failure != null || this.groups.isEmpty()) {
					end();
				}
				else {
					poll();
				}
			}));
	}

	/**
	 * Capture the states at different times, so that some groups may already have
	 * resumed.
	 */
	private void poll() {
		for (ShardEntry group : this.groups) {
			if (!this.states.containsKey(group.number()) && this.random.nextBoolean()) {
				capture(group);
			}
		}
		if (this.states.size() == this.groups.size() || ++this.polls == MAX_POLLS) {
			end();
		}
		else {
			this.caller.process().after(this.random.nextLong(MAX_POLL_NANOS), this::poll);
		}
	}

	/**
	 * The state must be current. A lagging one could have a pause that had ended before
	 * another group was paused.
	 */
	private void capture(ShardEntry group) {
		for (SimulatedMember member : this.deployment.group(group.number()).members()) {
			CapturedState state = member.isRunning()
					? member.replica().captureState(this.deployment.committed().opNumber(group.number())) : null;
			if (state != null && state.groupId().equals(group.id())
					&& this.id.equals(ShardAdmin.cutOf(state.snapshot().get()::map))) {
				this.states.put(group.number(), state);
				return;
			}
		}
	}

	/**
	 * As in production, each group must confirm that its pause has outlasted all
	 * captures.
	 */
	private void end() {
		this.groups.stream()
			.map((group) -> this.caller.admin().resume(group, this.id).exceptionally((failure) -> false))
			.reduce(CompletableFuture.completedFuture(true),
					(one, other) -> one.thenCombine(other, Boolean::logicalAnd))
			.thenAccept((confirmed) -> this.caller.process().handOver(() -> judge(confirmed)));
	}

	private void judge(boolean confirmed) {
		this.ended = true;
		GroupDirectory directory = this.states.containsKey(0) ? stored().get(0).directory() : null;
		this.valid = confirmed && directory != null && directory.groups().size() == this.states.size()
				&& this.states.entrySet()
					.stream()
					.allMatch((state) -> directory.lists(state.getKey(), state.getValue().groupId()));
		this.deployment.log().note("the cut ends, and is " + (this.valid ? "valid" : "not valid"));
		this.deployment.count(this.valid ? Situation.VALID_CUT : Situation.FAILED_CUT);
		if (this.valid) {
			check(stored());
		}
	}

	private void check(List<StoredGroup> cut) {
		List<long[]> versions = cut.stream().map(StoredGroup::versions).toList();
		int[] owners = new int[Partition.SLOTS];
		for (int slot = 0; slot < Partition.SLOTS; slot++) {
			int count = 0;
			for (int number = 0; number < versions.size(); number++) {
				if (versions.get(number)[slot] > 0) {
					owners[slot] = number;
					count++;
				}
			}
			if (count != 1) {
				throw new InvariantViolation("S20-CUT", "slot %d has %d owners".formatted(slot, count));
			}
		}
		Map<String, List<Integer>> lists = new LinkedHashMap<>();
		for (String key : this.deployment.committed().names()) {
			lists.put(key, cut.get(key.equals(Ledger.GLOBAL) ? 0 : owners[Partition.of(key).slot()]).list(key));
		}
		lists.forEach((key, tokens) -> {
			for (int token : tokens) {
				for (String other : this.deployment.calls().history().listsOf(token)) {
					InvariantViolation.check(Objects.requireNonNull(lists.get(other)).contains(token), "S20-CUT",
							"%s has token %d, but %s does not", key, token, other);
				}
			}
		});
	}

	private List<StoredGroup> stored() {
		return this.states.entrySet()
			.stream()
			.map((state) -> new StoredGroup(state.getKey(), state.getValue().snapshot().get()))
			.toList();
	}

	boolean hasEnded() {
		return this.ended || !this.caller.process().isAlive();
	}

	boolean isValid() {
		return this.valid;
	}

	/**
	 * Replace all groups with new ones that start from this cut.
	 */
	void restore() {
		this.deployment.log().note("all groups are restored from the cut");
		this.deployment.count(Situation.RESTORED_CUT);
		this.deployment.groups().forEach(SimulatedGroup::discardState);
		this.deployment.committed().restore(stored());
		this.states.forEach((number, state) -> {
			BackupFile file = state.toBackup("group", Instant.EPOCH, StateLayout.UNDIVIDED, (length) -> {
			});
			this.deployment.events()
				.after(this.random.nextLong(5 * MAX_POLL_NANOS), () -> this.deployment.group(number).restore(file));
		});
		this.deployment.runFor(5 * MAX_POLL_NANOS);
	}

}
