package dev.viewstamped.internal.shard.move;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardMessage.Advance;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.log.LogMessage;

/**
 * Pulls the slots that the local group should own, one {@link Move} at a time.
 */
public final class Mover {

	private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(2);

	private static final Log logger = NonBlockingLog.of(Mover.class);

	private final ShardContext context;

	private final Sweeper sweeper;

	private final MoveSize size = new MoveSize();

	private @Nullable Move move;

	/** Whether the local group may still lack slots that it should own. */
	private boolean due = true;

	private long backoffNanos;

	private long endedNanos;

	/** The last reason for a delayed move that was logged, to avoid repeating it. */
	private @Nullable String problem;

	private int moved;

	public Mover(ShardContext context, Sweeper sweeper) {
		this.context = context;
		this.sweeper = sweeper;
		this.endedNanos = context.nowNanos();
	}

	public void schedule() {
		this.due = true;
	}

	public void tick(ShardState applied) {
		if (!this.due || this.move != null || this.context.nowNanos() - this.endedNanos < this.backoffNanos
				|| applied.obstacleToTransactions() != null) {
			return;
		}
		int own = this.context.local().number();
		GroupDirectory directory = applied.listing();
		BitSet owned = applied.ownership().owned();
		Map<Integer, List<Integer>> missing = IntStream.range(0, Partition.SLOTS)
			.filter((slot) -> !owned.get(slot) && directory.homeOf(slot) == own)
			.boxed()
			.collect(Collectors.groupingBy(this.context.topology()::ownerOf, TreeMap::new, Collectors.toList()));
		if (missing.isEmpty()) {
			settled(owned.cardinality());
			return;
		}
		List<ShardEntry> sources = directory.groups()
			.stream()
			.filter((group) -> group.number() != own && missing.containsKey(group.number())
					&& this.context.links().to(group).hasPrimary())
			.toList();
		if (sources.isEmpty()) {
			ended(Deferral.moved("their owner is not known or has no reachable primary"));
			return;
		}
		// Pick the source at random, so that a blocked one does not delay the others
		ShardEntry source = sources.get(this.context.random().nextInt(sources.size()));
		this.move = new Move(this.context, this.sweeper, source, this::ended);
		this.move.start(Objects.requireNonNull(missing.get(source.number()))
			.stream()
			.limit(this.size.slots())
			.mapToInt(Integer::intValue)
			.toArray());
	}

	private void settled(int owned) {
		this.due = false;
		if (this.moved > 0) {
			logger.info("Group %s has taken over %s slots, and now owns %s of %s"
				.formatted(this.context.local().number(), this.moved, owned, Partition.SLOTS));
			this.moved = 0;
		}
	}

	private void ended(@Nullable Deferral failure) {
		int slots = importing().cardinality();
		long lockedNanos = (this.move != null) ? this.move.lockedNanos() : 0;
		this.move = null;
		this.endedNanos = this.context.nowNanos();
		if (failure == null) {
			logger.debug(LogMessage.format("Moved %s slots, which were locked for %s ms", slots,
					TimeUnit.NANOSECONDS.toMillis(lockedNanos)));
			this.size.onMoved(slots, lockedNanos);
			this.moved += slots;
			this.context.statistics().movedSlots.addAndGet(slots);
			this.backoffNanos = 0;
			this.problem = null;
			return;
		}
		if (slots > 0) {
			this.sweeper.schedule();
		}
		this.context.topology().refresh();
		this.backoffNanos = Math.clamp(2 * this.backoffNanos, MIN_BACKOFF_NANOS, MAX_BACKOFF_NANOS);
		if (this.backoffNanos == MAX_BACKOFF_NANOS && !failure.reason().equals(this.problem)) {
			this.problem = failure.reason();
			logger.warn("Moving slots to group %s is delayed, because %s".formatted(this.context.local().number(),
					failure.reason()));
		}
	}

	public boolean isAlive(UUID attempt) {
		return this.move != null && this.move.hasId(attempt);
	}

	public BitSet importing() {
		return (this.move != null) ? this.move.slots() : new BitSet();
	}

	public HandlerResult advance(Advance advance, ShardCommand command) {
		return isAlive(advance.attempt()) ? Objects.requireNonNull(this.move).advance(command)
				: command.defer(Deferral.busy("the move has been aborted"));
	}

	public boolean isIdle() {
		return !this.due;
	}

	public void reset() {
		this.move = null;
		this.due = true;
	}

}
