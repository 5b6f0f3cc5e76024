package dev.viewstamped.internal.shard.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardMessage.Grant;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Need;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to acquire the locks of a transaction. The attempt exists only in the
 * memory of its coordinator. It locks one group after the other, in descending order of
 * their numbers. A request that waits therefore holds locks only in higher groups, so
 * there is no deadlock.
 * <p>
 * Commands that need the same locks may share an attempt, and then each has its
 * {@link CommandTransaction}. They join before the first lock is requested, because a
 * lock fixes the time and the application level that handlers see for its group, and
 * those must not predate a command's call.
 */
final class Attempt {

	/**
	 * The most commands that share an attempt. A command's position among them is stored
	 * as one byte in the key of its commit decision.
	 */
	private static final int MAX_TURNS = 64;

	/**
	 * How long a transaction that holds its partition locks also runs queued commands
	 * that need the same partitions. The limit keeps other requests for these partitions
	 * from timing out.
	 */
	private static final long MAX_SHARED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	/**
	 * How long an attempt holds its locks while no command uses them, as happens if the
	 * command was cancelled.
	 */
	private static final long MAX_UNUSED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final ShardContext context;

	private final UUID id;

	private final long createdNanos;

	private final Deque<Step> steps;

	/** The quota to reserve in each group, as measured by an earlier attempt. */
	private final Map<Integer, Need> earlierNeeds;

	private final Wakeup wakeup = new Wakeup();

	/** The commands whose handler has not started. */
	private final Set<CommandTransaction> waiting = new LinkedHashSet<>();

	private final List<HeldLock> locks = new ArrayList<>();

	private boolean started;

	private @Nullable Deferral failure;

	/** Whether a handler has started, and its command is not in the log yet. */
	private boolean running;

	/** The number of commands that have started, but have not been applied yet. */
	private int unsettled;

	private @Nullable Long firstTurnNanos;

	private long unusedSinceNanos;

	/**
	 * Create an attempt.
	 * @param steps the groups and their partitions, highest group first
	 * @param earlierNeeds the {@link CommandTransaction#unmetNeeds()} of the call's last
	 * attempt
	 */
	Attempt(ShardContext context, List<Step> steps, Map<Integer, Need> earlierNeeds) {
		this.context = context;
		this.id = context.newId();
		this.createdNanos = context.nowNanos();
		this.steps = new ArrayDeque<>(steps);
		this.earlierNeeds = earlierNeeds;
	}

	boolean isJoinable() {
		return !this.started && this.failure == null && this.waiting.size() < MAX_TURNS;
	}

	void join(CommandTransaction turn) {
		this.waiting.add(turn);
	}

	void start() {
		this.started = true;
		if (this.failure == null) {
			lockNext();
		}
	}

	/**
	 * Request the next group's lock, or wake the waiting commands if all are held.
	 */
	private void lockNext() {
		Step step = this.steps.peek();
		if (step == null) {
			this.unusedSinceNanos = this.context.nowNanos();
			this.wakeup.fire();
			return;
		}
		CommandTransaction oldest = Collections.max(this.waiting,
				Comparator.comparingLong(CommandTransaction::callAgeNanos));
		Lock lock = new Lock(this.id, this.context.local().number(), this.context.groupId(), oldest.claim().command(),
				this.waiting.size(), step.prefixes(), oldest.callAgeNanos(),
				this.earlierNeeds.get(step.group().number()));
		this.context.messenger()
			.lock(step.group(), lock, this.context.commandTimeout(), (grant) -> granted(step, lock, grant),
					this::abort);
	}

	private void granted(Step step, Lock lock, Grant grant) {
		this.locks.add(new HeldLock(step, lock, grant));
		if (this.failure != null) {
			release();
			return;
		}
		this.steps.remove();
		lockNext();
	}

	void tick() {
		if (this.running || !isAlive()) {
			return;
		}
		Step step = this.steps.peek();
		long now = this.context.nowNanos();
		if (step == null) {
			if (now - this.unusedSinceNanos > MAX_UNUSED_NANOS) {
				abort(Deferral.busy("the primary did not get to the command while its partitions were locked"));
			}
		}
		else if (now - this.createdNanos > this.context.commandTimeout().toNanos()) {
			abort(Deferral.busy("its partitions could not be locked within vr.limits.command-time"));
		}
		else if (!this.context.links().to(step.group()).hasPrimary()) {
			abort(withoutPrimary(step.group()));
		}
	}

	static Deferral withoutPrimary(ShardEntry group) {
		return Deferral.busy("group %s has no reachable primary".formatted(group.number()));
	}

	private void abort(Deferral reason) {
		if (this.failure != null) {
			return;
		}
		this.failure = reason;
		this.context.statistics().aborted.addAndGet(this.waiting.size());
		releaseIfDone();
		if (reason.kind() == Deferral.Kind.MOVED) {
			this.context.topology().refresh();
		}
		this.wakeup.fire();
	}

	void abort(CommandTransaction turn, Deferral reason) {
		if (this.failure != null) {
			return;
		}
		if (isLocking() && this.waiting.size() == 1) {
			abort(reason);
			return;
		}
		this.waiting.remove(turn);
		this.context.statistics().aborted.incrementAndGet();
		releaseIfDone();
		if (reason.kind() == Deferral.Kind.MOVED) {
			this.context.topology().refresh();
		}
	}

	/**
	 * Record that the handler of a command is about to run.
	 * @return whether it is the last command to run under this attempt's locks
	 */
	boolean admit(CommandTransaction turn) {
		long now = this.context.nowNanos();
		this.waiting.remove(turn);
		this.running = true;
		this.unsettled++;
		if (this.firstTurnNanos == null) {
			this.firstTurnNanos = now;
		}
		else if (now - this.firstTurnNanos > MAX_SHARED_NANOS) {
			this.waiting.clear();
		}
		return this.waiting.isEmpty();
	}

	/**
	 * Record that the entry of the running command is in the log.
	 * @param shareable whether further commands may run under the same locks
	 */
	void appended(boolean shareable) {
		this.running = false;
		this.unusedSinceNanos = this.context.nowNanos();
		if (!shareable) {
			this.waiting.clear();
		}
	}

	/**
	 * Record that a command has been applied, and its commit decisions have been sent.
	 */
	void settled() {
		this.unsettled--;
		releaseIfDone();
	}

	/**
	 * Release the locks once the attempt has ended and all its commands are applied. This
	 * includes locks on partitions that were only read. Otherwise, a later command could
	 * overwrite what this transaction has read, and complete before it.
	 */
	private void releaseIfDone() {
		if (!isAlive() && this.unsettled == 0) {
			release();
		}
	}

	private void release() {
		this.locks.forEach((held) -> held.release(this.context.messenger()));
	}

	/**
	 * Return whether the attempt may still append a commit decision to the log.
	 */
	boolean isAlive() {
		return this.running || (this.failure == null && !this.waiting.isEmpty());
	}

	/**
	 * Return whether this attempt has dropped a waiting command without running it.
	 */
	boolean hasDismissed(CommandTransaction turn) {
		return !this.waiting.contains(turn);
	}

	UUID id() {
		return this.id;
	}

	@Nullable Deferral failure() {
		return this.failure;
	}

	boolean isLocking() {
		return this.failure == null && !this.steps.isEmpty();
	}

	/**
	 * Return the signal that fires when the attempt has all its locks or is aborted.
	 */
	ChangeSignal signal() {
		return this.wakeup;
	}

	List<HeldLock> remoteLocks() {
		int own = this.context.local().number();
		return this.locks.stream().filter((held) -> held.step().group().number() != own).toList();
	}

	/**
	 * The partitions of a command that one group owns.
	 */
	record Step(ShardEntry group, Set<Partition> partitions) {

		List<byte[]> prefixes() {
			return this.partitions.stream().map(Partition::prefix).toList();
		}

	}

}
