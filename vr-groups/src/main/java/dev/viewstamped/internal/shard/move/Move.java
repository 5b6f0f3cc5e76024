package dev.viewstamped.internal.shard.move;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.MapStatus.MigrationStatus;
import dev.viewstamped.internal.map.Migration;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.PartitionTree;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.RawEntries;
import dev.viewstamped.internal.shard.model.RawEntries.RawEntry;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardJson;
import dev.viewstamped.internal.shard.model.ShardMessage.Advance;
import dev.viewstamped.internal.shard.model.ShardMessage.Chunk;
import dev.viewstamped.internal.shard.model.ShardMessage.Commit;
import dev.viewstamped.internal.shard.model.ShardMessage.Fetch;
import dev.viewstamped.internal.shard.model.ShardMessage.Grant;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Measure;
import dev.viewstamped.internal.shard.model.ShardMessage.Release;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.model.ShardState.Decision;
import org.jspecify.annotations.Nullable;

/**
 * One move of slots into the local group, which coordinates it as a transaction. The move
 * removes leftover entries of the slots, locks the slots at their source, and imports
 * their entries in chunks. A final log entry makes the local group the owner, and
 * {@link Commit} ends the source's ownership.
 * <p>
 * Each local step runs as an {@link Advance} command, which looks up the move in the
 * primary's memory. A delayed command of an aborted move finds nothing there, and so has
 * no effect.
 */
final class Move {

	/** The command name under which operators see the lock of a slot move. */
	private static final String COMMAND = "vr.move";

	private static final int CHUNK_BYTES = 128 * 1024;

	private final ShardContext context;

	private final Sweeper sweeper;

	private final UUID id;

	private final ShardEntry source;

	private final Consumer<@Nullable Deferral> onEnd;

	private final BitSet slots = new BitSet();

	private final Deque<PartitionTree> trees = new ArrayDeque<>();

	/** The key ranges that remain to be fetched from the tree that is being copied. */
	private List<KeyRange> ranges = List.of();

	private Snapshot sourceStatus = Snapshot.EMPTY;

	private @Nullable Grant grant;

	/** What the next {@link Advance} does. */
	private @Nullable Function<ShardCommand, HandlerResult> step;

	private boolean decided;

	private long lockedSinceNanos;

	/**
	 * Create a move.
	 * @param onEnd called once, with the reason if the move has failed
	 */
	Move(ShardContext context, Sweeper sweeper, ShardEntry source, Consumer<@Nullable Deferral> onEnd) {
		this.context = context;
		this.sweeper = sweeper;
		this.id = context.newId();
		this.source = source;
		this.onEnd = onEnd;
	}

	boolean hasId(UUID attempt) {
		return this.id.equals(attempt);
	}

	BitSet slots() {
		return this.slots;
	}

	long lockedNanos() {
		return this.context.nowNanos() - this.lockedSinceNanos;
	}

	void start(int[] candidates) {
		this.context.messenger().query(this.source, new Measure(candidates), 0, (chosen) -> {
			IntStream.of(chosen).forEach(this.slots::set);
			if (chosen.length == 0) {
				abort(Deferral.moved("group %s does not own the slots".formatted(this.source.number())));
			}
			else {
				clearLeftovers();
			}
		}, this::abort);
	}

	/**
	 * Remove the entries that remain here from an earlier move of these slots, so that
	 * entries which their owner has since deleted cannot reappear.
	 */
	private void clearLeftovers() {
		append((command) -> command.head().hasUnfinishedJob()
				? command.defer(Deferral
					.busy("group %s has an unfinished index or migration".formatted(this.context.local().number())))
				: command.reply(!this.sweeper.remove(this.slots, command)), (clear) -> {
					if (clear) {
						lock();
					}
					else {
						clearLeftovers();
					}
				});
	}

	private void lock() {
		this.lockedSinceNanos = this.context.nowNanos();
		Lock lock = new Lock(this.id, this.context.local().number(), this.context.groupId(), COMMAND, 1,
				this.slots.stream().mapToObj(Partition::slotPrefix).toList(), 0, null);
		this.context.messenger().lock(this.source, lock, this.context.commandTimeout(), (granted) -> {
			this.grant = granted;
			this.sourceStatus = RawEntries.toTrees(granted.excerpt().entries());
			granted.excerpt().trees().forEach((part) -> this.trees.add(part.tree()));
			copyNextTree();
		}, this::abort);
	}

	private void copyNextTree() {
		PartitionTree tree = this.trees.peek();
		if (tree == null) {
			append(this::decide, (_) -> this.onEnd.accept(null));
			return;
		}
		this.ranges = this.slots.stream()
			.mapToObj((slot) -> KeyRange.startingWith(tree.start(Partition.slotPrefix(slot))))
			.toList();
		copyChunk(tree);
	}

	private void copyChunk(PartitionTree tree) {
		long opNumber = Objects.requireNonNull(this.grant).opNumber();
		this.context.messenger()
			.query(this.source, new Fetch(this.id, opNumber, tree.name(), this.ranges, CHUNK_BYTES), opNumber,
					(chunk) -> {
						if (chunk.entries().length == 0) {
							copyAfter(tree, null);
						}
						else {
							append((command) -> importChunk(tree, chunk, command),
									(_) -> copyAfter(tree, chunk.resumeAfter()));
						}
					}, this::abort);
	}

	private void copyAfter(PartitionTree tree, byte @Nullable [] key) {
		if (key == null) {
			this.trees.remove();
			copyNextTree();
			return;
		}
		this.ranges = this.ranges.stream()
			.dropWhile((range) -> !range.contains(key))
			.map((range) -> range.after(key))
			.toList();
		copyChunk(tree);
	}

	private HandlerResult importChunk(PartitionTree tree, Chunk chunk, ShardCommand command) {
		if (command.head().hasGlobalEntries(tree.map())) {
			return command.stall(Deferral.busy(("'%s' is a partitioned map in group %s, but has entries here that "
					+ "were stored by map(). Drop one of the two")
				.formatted(tree.map(), this.source.number())));
		}
		command.markAsMove();
		long lockedAtNanos = Objects.requireNonNull(this.grant).timeNanos();
		for (RawEntry entry : RawEntries.decode(chunk.entries())) {
			if (entry.tree().equals(tree.name())) {
				byte[] value = Objects.requireNonNull(entry.value());
				tree.set(command.changes(), entry.key(), tree.hasExpiryTimes()
						? ExpiryTimes.afterMove(value, lockedAtNanos, command.invocation().timestampNanos()) : value);
			}
			else {
				command.set(entry.tree(), entry.key(), entry.value());
			}
		}
		PartitionedMaps.update(command.changes(), tree.map(), tree.offset());
		MapStatus status = MapStatus.in(this.sourceStatus::map, tree.map());
		command.changes().acceptForeignChanges(tree.map(), status.indexes().keySet());
		command.changes().updateStatus(tree.map(), (own) -> (own.keys() != null) ? own : own.withKeys(status.keys()));
		return command.fitsIntoQuota() ? command.reply(true) : command.stall(Deferral.busy(
				"the state of group %s is full, so its quota has stalled the move of slots to it. Increase its heap or vr.limits.state-size"
					.formatted(this.context.local().number())));
	}

	private HandlerResult decide(ShardCommand command) {
		Grant granted = Objects.requireNonNull(this.grant);
		RawEntries released = new RawEntries();
		this.slots.stream().mapToObj(Partition::slotPrefix).forEach((slot) -> {
			command.set(Ownership.SLOTS, slot, Ownership.encodeVersion(granted.slotVersion() + 1, true));
			released.add(Ownership.SLOTS, slot, Ownership.encodeVersion(granted.slotVersion() + 1, false));
		});
		Decision decision = new Decision(this.source,
				new Commit(this.id, granted.opNumber(), 0, true, released.toByteArray(), Map.of()));
		command.set(ShardState.DECISIONS, decision.key(), ShardJson.write(decision));
		command.set(ShardState.STALL, KeyRange.MIN_KEY, null);
		this.decided = true;
		return command.reply(true);
	}

	private void append(Function<ShardCommand, HandlerResult> nextStep, Consumer<Boolean> then) {
		this.step = nextStep;
		this.context.messenger().sendToOwnGroup(new Advance(this.id), then, this::abort);
	}

	HandlerResult advance(ShardCommand command) {
		Function<ShardCommand, HandlerResult> current = Objects.requireNonNull(this.step);
		this.step = null;
		Deferral obstacle = command.head().obstacleToTransactions();
		// This group may still own the slots, if they are moving back before the Commit
		// of their previous move has arrived
		if (obstacle == null && this.slots.stream().anyMatch(command.head().ownership()::owns)) {
			obstacle = Deferral.moved("this group still owns a slot");
		}
		if (obstacle != null) {
			return command.defer(obstacle);
		}
		obstacle = obstacleInMaps(command.head());
		return (obstacle != null) ? command.stall(obstacle) : current.apply(command);
	}

	/**
	 * Return why the slots cannot move yet, if anything prevents it. Both groups must
	 * have run the same migrations, so that each entry is migrated exactly once.
	 */
	private @Nullable Deferral obstacleInMaps(ShardState head) {
		Set<String> sourceMaps = PartitionedMaps.in(this.sourceStatus.map(PartitionedMaps.TREE)).keySet();
		for (Migration<?, ?> migration : this.context.service().maps().migrations()) {
			String map = migration.map().name();
			MigrationStatus own = MapStatus.in(head::tree, map).migrations().get(migration.name());
			boolean migrated = MapStatus.in(this.sourceStatus::map, map).migrations().containsKey(migration.name());
			if (migrated && (own == null || own.completedAt() == null)) {
				return awaiting(this.context.local().number(), migration);
			}
			if (own != null && !migrated && sourceMaps.contains(map)) {
				return awaiting(this.source.number(), migration);
			}
			// Wait until all groups have reached the migration's application level. A new
			// group may have completed the migration early, before it knew that other
			// groups were at a lower level
			if (own != null && migration.map().isPartitioned() && migration.level() > head.listing().commonLevel()) {
				return Deferral.busy("not all groups have reached the level of the %s".formatted(migration));
			}
		}
		return this.context.obstacleToForeignChanges(head);
	}

	private static Deferral awaiting(int group, Migration<?, ?> migration) {
		return Deferral.busy("group %s has yet to run the %s".formatted(group, migration));
	}

	private void abort(Deferral reason) {
		if (this.grant != null && !this.decided) {
			this.context.messenger().release(this.source, new Release(this.id, 0));
		}
		this.onEnd.accept(reason);
	}

}
