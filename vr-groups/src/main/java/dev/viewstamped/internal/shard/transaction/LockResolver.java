package dev.viewstamped.internal.shard.transaction;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.map.Ownership.Holder;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Release;
import dev.viewstamped.internal.shard.model.ShardMessage.Resolve;
import dev.viewstamped.internal.shard.model.ShardState;

/**
 * Asks the coordinator of each overdue lock whether it may be released (the
 * <em>query</em> of Oki and Liskov, 1988). A timeout never releases a lock: only the
 * coordinator's answer does, or the retirement of the coordinator's group.
 */
public final class LockResolver {

	/** The age at which a lock's coordinator is queried, and the retry interval. */
	public static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private final ShardContext context;

	/** The locks of the applied state, by the op-number that granted them. */
	private Map<Long, Watch> locks = new HashMap<>();

	public LockResolver(ShardContext context) {
		this.context = context;
	}

	public void tick(ShardState applied, boolean primary) {
		long now = this.context.nowNanos();
		Map<Long, Watch> current = new HashMap<>();
		long oldestNanos = 0;
		for (Holder holder : applied.lockHolders()) {
			Watch watch = Objects.requireNonNullElseGet(this.locks.get(holder.opNumber()), () -> new Watch(now));
			current.put(holder.opNumber(), watch);
			oldestNanos = Math.max(oldestNanos, now - watch.seenNanos);
			if (primary && !watch.asking && now - watch.askedNanos >= OVERDUE_NANOS) {
				resolve(Objects.requireNonNull(applied.lock(holder.attempt())), watch, applied.listing());
			}
		}
		this.locks = current;
		this.context.statistics().oldestLockNanos = oldestNanos;
	}

	private void resolve(Lock lock, Watch watch, GroupDirectory directory) {
		watch.asking = true;
		if (!directory.lists(lock.coordinator(), lock.coordinatorId())) {
			release(lock, watch);
			return;
		}
		this.context.messenger()
			.send(Objects.requireNonNull(directory.entry(lock.coordinator())),
					new Resolve(lock.attempt(), this.context.local().number()), (mayRelease) -> {
						if (mayRelease) {
							release(lock, watch);
						}
						else {
							askLater(watch);
						}
					}, (_) -> askLater(watch));
	}

	private void release(Lock lock, Watch watch) {
		this.context.messenger()
			.sendToOwnGroup(new Release(lock.attempt(), 0), (_) -> askLater(watch), (_) -> askLater(watch));
	}

	private void askLater(Watch watch) {
		watch.asking = false;
		watch.askedNanos = this.context.nowNanos();
	}

	public void reset() {
		this.locks.values().forEach((watch) -> watch.asking = false);
	}

	private static final class Watch {

		private final long seenNanos;

		private long askedNanos;

		private boolean asking;

		Watch(long seenNanos) {
			this.seenNanos = seenNanos;
			this.askedNanos = seenNanos;
		}

	}

}
