package dev.viewstamped.internal.shard.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.viewstamped.internal.handler.execution.ChangesSize;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.Transaction;
import dev.viewstamped.internal.handler.execution.Transactions.Claim;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardJson;
import dev.viewstamped.internal.shard.model.ShardMessage.Grant;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Need;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.model.ShardState.Decision;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a transaction, which exists only in the memory of its coordinator. It
 * locks one group after the other, in descending order of their numbers. A request that
 * waits therefore holds locks only in higher groups, so there is no deadlock.
 */
final class Attempt implements Transaction {

	/**
	 * How long an attempt retains all its locks for a command that may have been
	 * cancelled.
	 */
	private static final long MAX_UNUSED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final ShardContext context;

	private final UUID id;

	private final Claim claim;

	private final long startedNanos;

	private final Deque<Step> steps;

	/** The coordinator's own partitions, if it comes last and so needs no lock. */
	private final List<byte[]> unlocked;

	private final Consumer<Attempt> onAppended;

	private final Wakeup wakeup = new Wakeup();

	private final List<ShardEntry> participants = new ArrayList<>();

	private final List<RemotePartitions> remotes = new ArrayList<>();

	private final Map<Partition, RemotePartitions> byPartition = new HashMap<>();

	/** What the call adds to each group, as far as an earlier attempt has shown. */
	private final Map<Integer, Need> earlierNeeds;

	/** The same for the next attempt, if this one has reserved too little room. */
	private volatile Map<Integer, Need> unmetNeeds = Map.of();

	/** Why the outcome of the handler does not count, although it has read everything. */
	private volatile @Nullable Deferral discarded;

	private boolean followsDecisions;

	private @Nullable Deferral failure;

	private long opNumber;

	private long lockedNanos;

	/**
	 * Create an attempt.
	 * @param steps the groups and their partitions, highest group first
	 * @param earlierNeeds the {@link #unmetNeeds()} of the call's last attempt
	 * @param onAppended called when the entry of the command is in the log
	 */
	Attempt(ShardContext context, Claim claim, List<Step> steps, Map<Integer, Need> earlierNeeds,
			Consumer<Attempt> onAppended) {
		this.earlierNeeds = earlierNeeds;
		this.context = context;
		this.id = context.newId();
		this.claim = claim;
		this.startedNanos = context.nowNanos();
		this.steps = new ArrayDeque<>(steps);
		this.unlocked = isLocal(this.steps.getLast().group()) ? this.steps.removeLast().prefixes() : List.of();
		this.onAppended = onAppended;
	}

	private boolean isLocal(ShardEntry group) {
		return group.number() == this.context.local().number();
	}

	/**
	 * Request the next lock, or let the command ask again if there is none.
	 */
	void lockNext() {
		Step step = this.steps.peek();
		if (step == null) {
			this.lockedNanos = this.context.nowNanos();
			this.wakeup.fire();
			return;
		}
		Lock lock = new Lock(this.id, this.context.local().number(), this.context.groupId(), this.claim.command(),
				step.prefixes(), Math.max(0, this.claim.nowNanos() - this.claim.sinceNanos()) + ageNanos(),
				this.earlierNeeds.get(step.group().number()));
		this.context.messenger()
			.lock(step.group(), lock, this.context.commandTimeout(), (grant) -> granted(step, lock, grant),
					this::abort);
	}

	private void granted(Step step, Lock lock, Grant grant) {
		if (this.failure != null) {
			this.context.messenger().release(step.group(), this.id);
			return;
		}
		this.steps.remove();
		this.participants.add(step.group());
		if (!isLocal(step.group())) {
			RemotePartitions remote = new RemotePartitions(this.context, step.group(), lock, grant);
			this.remotes.add(remote);
			step.partitions().forEach((partition) -> this.byPartition.put(partition, remote));
		}
		lockNext();
	}

	/**
	 * Abort the attempt if it is taking too long. Must not be called once its handler has
	 * started.
	 */
	void tick() {
		Step step = this.steps.peek();
		if (ageNanos() > this.context.commandTimeout().toNanos()) {
			abort(Deferral.busy("its partitions could not be locked within vr.limits.command-time"));
		}
		else if (step == null && this.context.nowNanos() - this.lockedNanos > MAX_UNUSED_NANOS) {
			abort(Deferral.busy("the primary did not get to the command while its partitions were locked"));
		}
		else if (this.failure == null && step != null && !this.context.links().to(step.group()).hasPrimary()) {
			abort(withoutPrimary(step.group()));
		}
	}

	static Deferral withoutPrimary(ShardEntry group) {
		return Deferral.busy("group %s has no reachable primary".formatted(group.number()));
	}

	/**
	 * Give up, and release the locks. Must not be called once the handler has started.
	 */
	void abort(Deferral reason) {
		if (this.failure != null) {
			return;
		}
		this.failure = reason;
		this.context.statistics().aborted.incrementAndGet();
		this.participants.forEach((group) -> this.context.messenger().release(group, this.id));
		if (reason.kind() == Deferral.Kind.MOVED) {
			this.context.topology().refresh();
		}
		this.wakeup.fire();
	}

	UUID id() {
		return this.id;
	}

	long ageNanos() {
		return this.context.nowNanos() - this.startedNanos;
	}

	@Nullable Deferral failure() {
		return this.failure;
	}

	boolean isLocking() {
		return !this.steps.isEmpty();
	}

	ChangeSignal signal() {
		return this.wakeup;
	}

	List<byte[]> unlocked() {
		return this.unlocked;
	}

	List<ShardEntry> participants() {
		return this.participants;
	}

	Claim claim() {
		return this.claim;
	}

	Map<Integer, Need> unmetNeeds() {
		return this.unmetNeeds;
	}

	/**
	 * Called on the loop when the handler is about to run.
	 */
	void admitted(ShardState head) {
		this.followsDecisions = head.tree(ShardState.DECISIONS).size() > 0;
	}

	long opNumber() {
		return this.opNumber;
	}

	@Override
	public boolean mayFetch() {
		return this.remotes.stream().anyMatch(RemotePartitions::mayFetch);
	}

	@Override
	public @Nullable UnitOfWork workOf(Partition partition, UnitOfWork local) {
		RemotePartitions remote = this.byPartition.get(partition);
		return (remote != null) ? remote.work(local) : null;
	}

	@Override
	public @Nullable StateQuota quotaOf(Partition partition, StateLayout layout) {
		RemotePartitions remote = this.byPartition.get(partition);
		return (remote != null) ? remote.quota(layout) : null;
	}

	@Override
	public @Nullable Deferral deferral() {
		return this.remotes.stream()
			.map(RemotePartitions::failedFetch)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(this.discarded);
	}

	@Override
	public long collect(long localBytes) {
		this.remotes.forEach(RemotePartitions::collect);
		if (localBytes + remoteBytes() > ChangesSize.MAX_BYTES) {
			this.remotes.forEach(RemotePartitions::refine);
		}
		return localBytes + remoteBytes();
	}

	private long remoteBytes() {
		return this.remotes.stream().mapToLong(RemotePartitions::changedBytes).sum();
	}

	@Override
	public void decide(WriteSetWriter record, StateQuota quota) {
		if (remoteBytes() > ChangesSize.MAX_BYTES) {
			// It has a single partition, whose own group has no such limit
			this.discarded = Deferral.moved("its partition belongs to another group");
			return;
		}
		Map<Integer, Need> needs = new HashMap<>();
		boolean reserved = true;
		for (RemotePartitions remote : this.remotes) {
			StateGrowth growth = remote.checkedGrowth(quota.layout());
			needs.put(remote.groupNumber(), Need.of(growth));
			reserved &= remote.hasRoomFor(growth);
		}
		// The records take room too, but those of one transaction always fit
		if (!reserved || (addDecisions(record) && this.followsDecisions
				&& quota.check(record.growth(quota.layout()), true) != null)) {
			this.unmetNeeds = needs;
			this.discarded = Deferral.NO_ROOM;
		}
	}

	/**
	 * Add the decision records.
	 * @return whether there are any
	 */
	private boolean addDecisions(WriteSetWriter record) {
		int changesBefore = record.changes();
		for (RemotePartitions remote : this.remotes) {
			Decision decision = remote.decision();
			if (decision != null) {
				record.put(ShardState.DECISIONS, decision.key(), ShardJson.write(decision), null);
			}
		}
		return record.changes() > changesBefore;
	}

	@Override
	public void appended(long entryOpNumber) {
		this.opNumber = entryOpNumber;
		this.onAppended.accept(this);
	}

	/**
	 * The partitions of a command that one group owns.
	 *
	 * @param group the group
	 * @param partitions the partitions
	 */
	record Step(ShardEntry group, List<Partition> partitions) {

		List<byte[]> prefixes() {
			return this.partitions.stream().map(Partition::prefix).toList();
		}

	}

}
