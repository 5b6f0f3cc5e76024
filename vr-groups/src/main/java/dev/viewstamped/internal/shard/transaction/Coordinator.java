package dev.viewstamped.internal.shard.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.internal.handler.execution.Admission;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.Transactions.Claim;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardMessage.Need;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.transaction.Attempt.Step;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a command with partition keys runs at the primary, and coordinates it if
 * other groups own some of its partitions. This is strict two-phase locking, with the
 * two-phase commit of Oki and Liskov (1988). The commit of the command's own log entry is
 * the commit point.
 * <p>
 * A lock is held until each group has committed, which would limit the throughput of a
 * partition. While one attempt is acquiring its locks, further commands that need the
 * same locks are therefore batched into the next attempt.
 * <p>
 * A view change discards all attempts but releases no locks, because their entries may
 * still commit. An attempt that has ended without a decision is presumed aborted.
 */
public final class Coordinator {

	private static final int MAX_PENDING = 4096;

	private final ShardContext context;

	private final LockQueue queue;

	private final CommitSender commits;

	/** The commands whose handler has not started, by the key of their request. */
	private final Map<Object, CommandTransaction> pending = new HashMap<>();

	/** The attempts that may still commit, by ID. Each tick removes the ended ones. */
	private final Map<UUID, Attempt> undecided = new LinkedHashMap<>();

	/** For each set of locks, the latest attempt that several commands may share. */
	private final Map<List<Step>, Attempt> latest = new HashMap<>();

	/** The commands whose entry is in the log but not yet applied, in log order. */
	private final Deque<CommandTransaction> appended = new ArrayDeque<>();

	/**
	 * The quota that a deferred call must reserve in each group at its next attempt. It
	 * is only a hint, so the oldest entries may be dropped.
	 */
	private final SequencedMap<CallKey, Map<Integer, Need>> needs = new LinkedHashMap<>();

	public Coordinator(ShardContext context, LockQueue queue, CommitSender commits) {
		this.context = context;
		this.queue = queue;
		this.commits = commits;
	}

	public Admission admit(Claim claim, ShardState head) {
		if (claim.late()) {
			return giveUp(claim);
		}
		CommandTransaction turn = this.pending.get(claim.key());
		if (turn != null && !turn.attempt().hasDismissed(turn)) {
			return resume(turn, claim, head);
		}
		this.pending.remove(claim.key());
		Deferral obstacle = head.obstacle();
		Ownership ownership = head.ownership();
		Set<Partition> partitions = claim.footprint().partitions();
		if (obstacle == null && partitions.stream().noneMatch(ownership::isForeign)) {
			return this.queue.admit(claim.key(), prefixesOf(claim), claim.sinceNanos(), claim.nowNanos(), ownership);
		}
		this.queue.leave(claim.key());
		obstacle = head.obstacleToTransactions();
		return (obstacle != null) ? Admission.of(obstacle) : begin(claim, head, turn != null);
	}

	/**
	 * Reject a waiting command that is close to its timeout, so that its caller learns
	 * that it was not executed instead of getting an unknown outcome.
	 */
	private Admission giveUp(Claim claim) {
		Deferral reason = Deferral.busy("its partitions could not be locked within its timeout");
		CommandTransaction turn = this.pending.remove(claim.key());
		this.queue.leave(claim.key());
		if (turn != null && !turn.attempt().hasDismissed(turn)) {
			turn.attempt().abort(turn, reason);
		}
		return Admission.of(reason);
	}

	/**
	 * Start or join an attempt to lock a command's partitions, and make the command wait.
	 * @param dismissed whether the command has already shared an attempt with other
	 * commands and did not get to run. It then gets an attempt of its own
	 */
	private Admission begin(Claim claim, ShardState head, boolean dismissed) {
		if (this.pending.size() >= MAX_PENDING) {
			return Admission.of(Deferral.busy("too many transactions are waiting for their locks"));
		}
		int own = this.context.local().number();
		Ownership ownership = head.ownership();
		Map<Integer, Step> steps = new TreeMap<>(Comparator.reverseOrder());
		for (Partition partition : claim.footprint().partitions()) {
			boolean foreign = ownership.isForeign(partition);
			ShardEntry owner = head.listing().entry(foreign ? this.context.topology().ownerOf(partition.slot()) : own);
			if (owner == null || foreign == (owner.number() == own)) {
				this.queue.delayedByMove(prefixesOf(claim), claim.sinceNanos(), claim.nowNanos());
				this.context.topology().refresh();
				return Admission.of(Deferral.moved("a partition has moved, and its new group is not known yet"));
			}
			if (foreign && !this.context.links().to(owner).hasPrimary()) {
				return Admission.of(Attempt.withoutPrimary(owner));
			}
			steps.computeIfAbsent(owner.number(), (_) -> new Step(owner, new LinkedHashSet<>()))
				.partitions()
				.add(partition);
		}
		List<Step> locks = new ArrayList<>(steps.values());
		List<byte[]> unlocked = (locks.getLast().group().number() == own) ? locks.removeLast().prefixes() : List.of();
		return Admission.after(join(claim, locks, unlocked, dismissed).signal());
	}

	private Attempt join(Claim claim, List<Step> locks, List<byte[]> unlocked, boolean dismissed) {
		Map<Integer, Need> earlierNeeds = this.needs.getOrDefault(CallKey.of(claim), Map.of());
		boolean shares = !dismissed && earlierNeeds.isEmpty();
		Attempt previous = shares ? this.latest.get(locks) : null;
		Attempt attempt = (previous != null && previous.isJoinable()) ? previous
				: new Attempt(this.context, locks, earlierNeeds);
		CommandTransaction turn = new CommandTransaction(this.context, attempt, claim, unlocked, this::appended);
		attempt.join(turn);
		this.pending.put(claim.key(), turn);
		if (attempt != previous) {
			this.undecided.put(attempt.id(), attempt);
			if (shares) {
				this.latest.put(locks, attempt);
			}
			if (previous != null) {
				previous.signal().subscribe(attempt::start);
			}
			else {
				attempt.start();
			}
		}
		return attempt;
	}

	private Admission resume(CommandTransaction turn, Claim claim, ShardState head) {
		Attempt attempt = turn.attempt();
		if (attempt.isLocking()) {
			return Admission.after(attempt.signal());
		}
		Admission admission = admitLocked(turn, claim, head);
		if (admission.signal() != null) {
			return admission;
		}
		this.pending.remove(claim.key());
		if (admission.deferral() == null) {
			turn.admitted(head);
			return Admission.of(turn);
		}
		if (admission.deferral().kind() == Deferral.Kind.MOVED) {
			this.queue.delayedByMove(prefixesOf(claim), claim.sinceNanos(), claim.nowNanos());
		}
		this.queue.leave(claim.key());
		attempt.abort(turn, admission.deferral());
		return admission;
	}

	/**
	 * Check again that a command can run, now that its remote locks are held.
	 */
	private Admission admitLocked(CommandTransaction turn, Claim claim, ShardState head) {
		Deferral failure = turn.attempt().failure();
		Deferral obstacle = (failure != null) ? failure : head.obstacleToTransactions();
		if (obstacle != null) {
			return Admission.of(obstacle);
		}
		Ownership ownership = head.ownership();
		if (!turn.unlocked().stream().allMatch((prefix) -> ownership.owns(Partition.slotOf(prefix)))) {
			return Admission.of(Deferral.moved("a partition has moved while others were being locked"));
		}
		return this.queue.admit(claim.key(), turn.unlocked(), claim.sinceNanos(), claim.nowNanos(), ownership);
	}

	private static List<byte[]> prefixesOf(Claim claim) {
		return claim.footprint().partitions().stream().map(Partition::prefix).toList();
	}

	private void appended(CommandTransaction turn) {
		this.appended.add(turn);
		CallKey call = CallKey.of(turn.claim());
		this.needs.remove(call);
		if (!turn.unmetNeeds().isEmpty()) {
			this.needs.put(call, turn.unmetNeeds());
			if (this.needs.size() > MAX_PENDING) {
				this.needs.pollFirstEntry();
			}
		}
	}

	/**
	 * Return whether the oldest transaction whose outcome the participants have yet to be
	 * told is in the log at or before the given op-number, which has been applied.
	 */
	public boolean hasApplied(long opNumber) {
		return !this.appended.isEmpty() && this.appended.peek().opNumber() <= opNumber;
	}

	/**
	 * Tell the participants the outcome of the command whose entry has been applied.
	 */
	public void settleNext(ShardState applied) {
		CommandTransaction turn = this.appended.remove();
		turn.decisions().forEach((key) -> this.commits.send(key, applied));
		turn.attempt().settled();
		(turn.decisions().isEmpty() ? this.context.statistics().unchanged : this.context.statistics().committed)
			.incrementAndGet();
	}

	/**
	 * Return whether an attempt may still append a commit decision to the log.
	 */
	public boolean isAlive(UUID id) {
		Attempt attempt = this.undecided.get(id);
		return attempt != null && attempt.isAlive();
	}

	public void tick() {
		this.undecided.values().forEach(Attempt::tick);
		this.undecided.values().removeIf((attempt) -> !attempt.isAlive());
		this.latest.values().removeIf((attempt) -> !attempt.isLocking());
		// Keep the command of an aborted attempt for a while, so that its waiting request
		// still finds the reason when it wakes up
		long retainedNanos = 2 * this.context.commandTimeout().toNanos();
		this.pending.values().removeIf((turn) -> turn.ageNanos() > retainedNanos && !turn.attempt().isAlive());
	}

	public boolean isIdle() {
		return this.undecided.isEmpty();
	}

	public void reset() {
		this.pending.clear();
		this.undecided.clear();
		this.latest.clear();
		this.appended.clear();
		this.needs.clear();
	}

	/**
	 * Identifies a call across its retries, by its start time and first partition.
	 */
	private record CallKey(long sinceNanos, @Nullable Partition first) {

		static CallKey of(Claim claim) {
			return new CallKey(claim.sinceNanos(), claim.footprint().first());
		}

	}

}
