package dev.viewstamped.internal.shard.transaction;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;

/**
 * Delays a Commit or Release message that has overtaken an earlier Commit under the same
 * lock. The wait is short, because the sender can have only a limited number of requests
 * in flight, so waiting messages could keep it from resending the missing Commit.
 */
final class CommitOrder {

	private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final ShardContext context;

	private final Map<Position, Waiter> waiters = new LinkedHashMap<>();

	CommitOrder(ShardContext context) {
		this.context = context;
	}

	/**
	 * Let a message wait until a number of Commits have been applied under a lock.
	 */
	HandlerResult parkUntil(UUID attempt, int commits, ShardCommand command) {
		long now = this.context.nowNanos();
		Waiter waiter = this.waiters.computeIfAbsent(new Position(attempt, commits),
				(_) -> new Waiter(now, new Wakeup()));
		return (now - waiter.arrivedNanos() < MAX_WAIT_NANOS) ? HandlerResult.parked(waiter.wakeup())
				: command.defer(Deferral.busy("an earlier Commit under its lock is missing"));
	}

	void reached(UUID attempt, int commits) {
		Waiter waiter = this.waiters.remove(new Position(attempt, commits));
		if (waiter != null) {
			waiter.wakeup().fire();
		}
	}

	/**
	 * Wake the messages whose wait has timed out. They are remembered for a while longer,
	 * so that they are rejected when they run again instead of starting a new wait.
	 */
	void tick() {
		long now = this.context.nowNanos();
		this.waiters.values()
			.stream()
			.filter((waiter) -> now - waiter.arrivedNanos() >= MAX_WAIT_NANOS)
			.forEach((waiter) -> waiter.wakeup().fire());
		this.waiters.values().removeIf((waiter) -> now - waiter.arrivedNanos() >= 2 * MAX_WAIT_NANOS);
	}

	void reset() {
		this.waiters.clear();
	}

	private record Position(UUID attempt, int commits) {
	}

	private record Waiter(long arrivedNanos, Wakeup wakeup) {
	}

}
