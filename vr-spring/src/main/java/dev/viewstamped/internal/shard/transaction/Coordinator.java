package dev.viewstamped.internal.shard.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * two-phase commit of Oki and Liskov (1988). The commit of the command's own entry is the
 * commit point.
 * <p>
 * Attempts end with the view, and nothing is sent then, because an appended entry may yet
 * be committed. An attempt that is neither alive nor decided is presumed to be aborted.
 */
public final class Coordinator {

	private static final int MAX_ATTEMPTS = 4096;

	private final ShardContext context;

	private final LockQueue queue;

	private final CommitSender commits;

	/** The attempts whose handler has not started, by the key of their request. */
	private final Map<Object, Attempt> pending = new LinkedHashMap<>();

	/** The attempts whose entry is not in the log, by ID. */
	private final Map<UUID, Attempt> undecided = new HashMap<>();

	/**
	 * The attempts whose entry is in the log but not applied, in the order of the log.
	 */
	private final Deque<Attempt> appended = new ArrayDeque<>();

	/**
	 * The room that calls need at their next attempt. It is only a hint, so the oldest
	 * are dropped.
	 */
	private final Map<CallKey, Map<Integer, Need>> needs = new LinkedHashMap<>();

	public Coordinator(ShardContext context, LockQueue queue, CommitSender commits) {
		this.context = context;
		this.queue = queue;
		this.commits = commits;
	}

	public Admission admit(Claim claim, ShardState head) {
		Attempt attempt = this.pending.get(claim.key());
		if (attempt != null) {
			return resume(attempt, claim, head);
		}
		Deferral obstacle = head.obstacle();
		Ownership ownership = head.ownership();
		Set<Partition> partitions = claim.footprint().partitions();
		if (obstacle == null && partitions.stream().noneMatch(ownership::isForeign)) {
			return this.queue.admit(claim.key(), prefixesOf(claim), claim.sinceNanos(), claim.nowNanos(), ownership);
		}
		this.queue.leave(claim.key());
		obstacle = head.obstacleToTransactions();
		return (obstacle != null) ? Admission.of(obstacle) : begin(claim, head);
	}

	private Admission begin(Claim claim, ShardState head) {
		if (this.pending.size() >= MAX_ATTEMPTS) {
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
			steps.computeIfAbsent(owner.number(), (number) -> new Step(owner, new ArrayList<>()))
				.partitions()
				.add(partition);
		}
		Attempt attempt = new Attempt(this.context, claim, List.copyOf(steps.values()),
				this.needs.getOrDefault(CallKey.of(claim), Map.of()), this::appended);
		this.pending.put(claim.key(), attempt);
		this.undecided.put(attempt.id(), attempt);
		attempt.lockNext();
		return Admission.after(attempt.signal());
	}

	private Admission resume(Attempt attempt, Claim claim, ShardState head) {
		if (attempt.failure() == null && attempt.isLocking()) {
			return Admission.after(attempt.signal());
		}
		Admission admission = admitLocked(attempt, claim, head);
		if (admission.signal() != null) {
			return admission;
		}
		this.pending.remove(claim.key());
		if (admission.deferral() == null) {
			attempt.admitted(head);
			return Admission.of(attempt);
		}
		if (admission.deferral().kind() == Deferral.Kind.MOVED) {
			this.queue.delayedByMove(prefixesOf(claim), claim.sinceNanos(), claim.nowNanos());
		}
		this.queue.leave(claim.key());
		this.undecided.remove(attempt.id());
		attempt.abort(admission.deferral());
		return admission;
	}

	/**
	 * Check again what may have changed while the other groups were locked.
	 */
	private Admission admitLocked(Attempt attempt, Claim claim, ShardState head) {
		Deferral obstacle = (attempt.failure() != null) ? attempt.failure() : head.obstacleToTransactions();
		if (obstacle != null) {
			return Admission.of(obstacle);
		}
		Ownership ownership = head.ownership();
		if (!attempt.unlocked().stream().allMatch((prefix) -> ownership.owns(Partition.slotOf(prefix)))) {
			return Admission.of(Deferral.moved("a partition has moved while others were being locked"));
		}
		return this.queue.admit(claim.key(), attempt.unlocked(), claim.sinceNanos(), claim.nowNanos(), ownership);
	}

	private static List<byte[]> prefixesOf(Claim claim) {
		return claim.footprint().partitions().stream().map(Partition::prefix).toList();
	}

	private void appended(Attempt attempt) {
		this.undecided.remove(attempt.id());
		this.appended.add(attempt);
		CallKey call = CallKey.of(attempt.claim());
		this.needs.remove(call);
		if (!attempt.unmetNeeds().isEmpty()) {
			this.needs.put(call, attempt.unmetNeeds());
			if (this.needs.size() > MAX_ATTEMPTS) {
				this.needs.remove(this.needs.keySet().iterator().next());
			}
		}
	}

	/**
	 * Return whether the entry of an attempt has been applied.
	 */
	public boolean hasApplied(long opNumber) {
		return !this.appended.isEmpty() && this.appended.peek().opNumber() <= opNumber;
	}

	/**
	 * Tell the participants the outcome of the attempt whose entry has been applied.
	 * Those that it has only read are released now and no earlier, because a later
	 * command could otherwise overwrite what it has read and complete before it.
	 */
	public void settleNext(ShardState applied) {
		Attempt attempt = this.appended.remove();
		boolean changed = false;
		for (ShardEntry participant : attempt.participants()) {
			if (this.commits.send(ShardState.decisionKey(attempt.id(), participant.number()), applied)) {
				changed = true;
			}
			else {
				this.context.messenger().release(participant, attempt.id());
			}
		}
		(changed ? this.context.statistics().committed : this.context.statistics().unchanged).incrementAndGet();
	}

	/**
	 * Return whether an attempt may yet append a decision.
	 */
	public boolean isAlive(UUID id) {
		Attempt attempt = this.undecided.get(id);
		return attempt != null && attempt.failure() == null;
	}

	public void tick() {
		this.pending.values().forEach(Attempt::tick);
		// An aborted attempt is retained until its request has had time to learn of that
		long retainedNanos = 2 * this.context.commandTimeout().toNanos();
		this.pending.values()
			.removeIf((attempt) -> attempt.ageNanos() > retainedNanos && attempt.failure() != null
					&& this.undecided.remove(attempt.id(), attempt));
	}

	public void reset() {
		this.pending.clear();
		this.undecided.clear();
		this.appended.clear();
		this.needs.clear();
	}

	/**
	 * What all requests of a call have in common.
	 */
	private record CallKey(long sinceNanos, @Nullable Partition first) {

		static CallKey of(Claim claim) {
			return new CallKey(claim.sinceNanos(), claim.footprint().first());
		}

	}

}
