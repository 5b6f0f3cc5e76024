package dev.viewstamped.internal.shard.transaction;

import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.handler.execution.Admission;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.Ownership.Holder;
import dev.viewstamped.internal.map.Reservations;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.Excerpt;
import dev.viewstamped.internal.shard.model.LockedEntries;
import dev.viewstamped.internal.shard.model.RawEntries;
import dev.viewstamped.internal.shard.model.ShardMessage.Commit;
import dev.viewstamped.internal.shard.model.ShardMessage.Grant;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Release;
import dev.viewstamped.internal.shard.model.ShardState;
import org.jspecify.annotations.Nullable;

/**
 * Executes the commands that coordinators send to the owner of a partition. Locks are
 * exclusive and part of the replicated state. A grant is sent only once its entry is
 * committed, so a view change never loses a lock that a coordinator relies on.
 */
public final class Participant {

	private static final StateGrowth NO_GROWTH = new StateGrowth(StateSize.ZERO, false);

	private final ShardContext context;

	private final LockQueue queue;

	private final CommitOrder order;

	public Participant(ShardContext context, LockQueue queue) {
		this.context = context;
		this.queue = queue;
		this.order = new CommitOrder(context);
	}

	public HandlerResult lock(Lock lock, ShardCommand command) {
		ShardState head = command.head();
		Invocation invocation = command.invocation();
		// Treat a slot move as the oldest request, so that it gets the lock first
		long sinceNanos = lock.locksSlots() ? 0 : invocation.timestampNanos() - lock.ageNanos();
		Deferral obstacle = obstacleTo(lock, head);
		if (obstacle != null) {
			this.queue.leave(lock.attempt());
			if (obstacle.kind() == Deferral.Kind.MOVED) {
				this.queue.delayedByMove(lock.prefixes(), sinceNanos, invocation.timestampNanos());
			}
			return command.defer(obstacle);
		}
		Ownership ownership = head.ownership();
		Admission admission = this.queue.admit(lock.attempt(), lock.prefixes(), sinceNanos, invocation.timestampNanos(),
				ownership);
		if (admission.signal() != null) {
			return HandlerResult.parked(admission.signal());
		}
		if (admission.deferral() != null) {
			return command.defer(admission.deferral());
		}
		StateQuota quota = command.quota();
		StateQuota settled = ShardState.settled(quota, head::tree);
		// If the requested space can never fit into the quota, grant the lock without it.
		// The coordinator then rejects the call for good instead of retrying
		StateGrowth need = (lock.need() != null) ? lock.need().growth() : NO_GROWTH;
		need = (settled.check(need, false) == null) ? need : NO_GROWTH;
		if (quota.check(need, false) != null) {
			return command.defer(Deferral.NO_ROOM);
		}
		boolean own = lock.coordinator() == this.context.local().number();
		StateSize room = (own || lock.locksSlots()) ? StateSize.ZERO : QuotaReservation.of(quota, need.size(),
				lock.turns(), areasOfPartitions(quota.layout()), head.tree(ShardState.LOCKS).size());
		Reservations.set(command.changes(), ShardState.keyOf(lock.attempt()), room);
		Holder holder = new Holder(lock.attempt(), invocation.opNumber(), invocation.timestampNanos());
		command.set(ShardState.LOCKS, ShardState.keyOf(lock.attempt()), ShardState.encodeLock(holder, 0, lock));
		long slotVersion = 0;
		for (byte[] prefix : lock.prefixes()) {
			command.set(Ownership.LOCKED, prefix, holder.encode());
			slotVersion = Math.max(slotVersion, ownership.version(Partition.slotOf(prefix)));
		}
		Excerpt excerpt = own ? Excerpt.EMPTY : Excerpt.of(lock.locksSlots() ? List.of() : lock.prefixes(),
				new LockedEntries(head, this.context.service().plugins()));
		return command.reply(new Grant(holder.opNumber(), holder.timeNanos(), excerpt, quota.quotaBytes(),
				settled.used().toArray(), room.toArray(), slotVersion));
	}

	private List<StateArea> areasOfPartitions(StateLayout layout) {
		return this.context.service()
			.maps()
			.all()
			.stream()
			.filter(TypedMap::isPartitioned)
			.map((map) -> layout.areaOf(map.name()))
			.filter(Objects::nonNull)
			.distinct()
			.toList();
	}

	private @Nullable Deferral obstacleTo(Lock lock, ShardState head) {
		Deferral obstacle = head.obstacleToTransactions();
		obstacle = (obstacle != null) ? obstacle : this.context.obstacleToForeignChanges(head);
		if (obstacle != null) {
			return obstacle;
		}
		int number = this.context.local().number();
		// Refuse a coordinator that the directory does not list yet. If a lock's
		// coordinator is later missing from the directory, it must then have retired, and
		// the lock can be released
		if (!head.listing().lists(lock.coordinator(), lock.coordinatorId())) {
			this.context.topology().refresh();
			return Deferral.busy("group %s does not know group %s yet".formatted(number, lock.coordinator()));
		}
		Ownership ownership = head.ownership();
		if (!lock.prefixes().stream().allMatch((prefix) -> ownership.owns(Partition.slotOf(prefix)))) {
			return Deferral.moved("a partition has moved away from group %s".formatted(number));
		}
		if (lock.locksSlots() && this.queue.holdsBackMoves()) {
			return Deferral.busy("calls are waiting for an earlier move from group %s".formatted(number));
		}
		return (lock.locksSlots() && head.hasUnfinishedJob())
				? Deferral.busy("group %s has an unfinished index or migration".formatted(number)) : null;
	}

	/**
	 * Apply a transaction's changes, if this Commit is the next one under its lock. The
	 * quota is not checked, because the lock has already reserved enough of it.
	 */
	public HandlerResult commit(Commit commit, ShardCommand command) {
		Holder holder = command.head().holder(commit.attempt());
		if (holder == null || holder.opNumber() != commit.opNumber()) {
			return command.reply(false);
		}
		int applied = command.head().commits(commit.attempt());
		if (commit.sequence() != applied) {
			return (commit.sequence() < applied) ? command.reply(false)
					: this.order.parkUntil(commit.attempt(), commit.sequence(), command);
		}
		RawEntries.decode(commit.changes())
			.forEach((change) -> command.changes()
				.setForeign(change.tree(), change.key(), change.value(), holder.timeNanos()));
		commit.indexes().forEach(command.changes()::acceptForeignChanges);
		Lock lock = Objects.requireNonNull(command.head().lock(commit.attempt()));
		if (commit.last()) {
			unlock(lock, command);
		}
		else {
			command.set(ShardState.LOCKS, ShardState.keyOf(lock.attempt()),
					ShardState.encodeLock(holder, applied + 1, lock));
			this.order.reached(lock.attempt(), applied + 1);
		}
		return command.reply(true);
	}

	public HandlerResult release(Release release, ShardCommand command) {
		Lock lock = command.head().lock(release.attempt());
		if (lock == null) {
			return command.reply(false);
		}
		if (command.head().commits(release.attempt()) < release.commits()) {
			return this.order.parkUntil(release.attempt(), release.commits(), command);
		}
		unlock(lock, command);
		return command.reply(true);
	}

	private void unlock(Lock lock, ShardCommand command) {
		command.set(ShardState.LOCKS, ShardState.keyOf(lock.attempt()), null);
		Reservations.set(command.changes(), ShardState.keyOf(lock.attempt()), StateSize.ZERO);
		lock.prefixes().forEach((prefix) -> command.set(Ownership.LOCKED, prefix, null));
		this.queue.wakeNext(lock.prefixes());
	}

	public void tick() {
		this.order.tick();
	}

	public void reset() {
		this.order.reset();
	}

}
