package dev.viewstamped.internal.shard.transaction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.handler.execution.AttachedEntries;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.QuotaRefusal;
import dev.viewstamped.internal.map.ChangedTree;
import dev.viewstamped.internal.map.MapIndex;
import dev.viewstamped.internal.map.PartitionTree;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.DeferredException;
import dev.viewstamped.internal.shard.model.Excerpt;
import dev.viewstamped.internal.shard.model.RawEntries;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardMessage.Chunk;
import dev.viewstamped.internal.shard.model.ShardMessage.Commit;
import dev.viewstamped.internal.shard.model.ShardMessage.Fetch;
import dev.viewstamped.internal.shard.model.ShardMessage.Grant;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.model.ShardState.Decision;
import dev.viewstamped.internal.spi.HandlerRefusal;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a transaction has locked in one other group, and its changes to
 * them. Used on the thread of the handler.
 */
final class RemotePartitions {

	private static final int FETCHES_PER_TIME_LIMIT = 4;

	private final ShardContext context;

	private final HeldLock held;

	private final ShardEntry group;

	private final Lock lock;

	private final Grant grant;

	/** The changes of the commands that ran earlier under the same lock, by tree. */
	private final Map<String, NavigableMap<byte[], byte @Nullable []>> earlier;

	/** The number of Commits that earlier commands have produced under the same lock. */
	private final int sequence;

	private final StateSize room;

	private final boolean last;

	private final Map<String, Tree> trees = new HashMap<>();

	private final ParticipantChanges changes = new ParticipantChanges();

	private @Nullable UnitOfWork work;

	private volatile @Nullable Deferral failedFetch;

	private StateSize growth = StateSize.ZERO;

	private boolean shareable;

	/**
	 * Create an instance, on the loop.
	 * @param last whether no other command follows under this lock
	 */
	RemotePartitions(ShardContext context, HeldLock held, boolean last) {
		this.context = context;
		this.held = held;
		this.group = held.step().group();
		this.lock = held.lock();
		this.grant = held.grant();
		this.earlier = held.changes();
		this.sequence = held.decisions();
		this.room = held.room();
		this.last = last;
	}

	boolean mayFetch() {
		return !this.grant.excerpt().complete();
	}

	@Nullable Deferral failedFetch() {
		return this.failedFetch;
	}

	UnitOfWork work(UnitOfWork local) {
		if (this.work == null) {
			Snapshot excerpt = RawEntries.toTrees(this.grant.excerpt().entries());
			this.grant.excerpt().trees().forEach((part) -> addTree(part, excerpt));
			this.earlier.forEach((name, entries) -> this.trees.put(name,
					new ChangedTree(this.trees.getOrDefault(name, excerpt.map(name)), entries)));
			this.work = local.remote((name) -> this.trees.computeIfAbsent(name, excerpt::map), this.grant.timeNanos());
		}
		return this.work;
	}

	private void addTree(Excerpt.Part part, Snapshot excerpt) {
		addTree(part, excerpt, part.omitted().stream().map(this.lock.prefixes()::get).toList());
		AttachedEntries attached = this.context.service().plugins().attachedTo(part.tree().name());
		if (attached != null && !part.omitted().isEmpty()) {
			// The auxiliary entries in other trees do not have the partition in their
			// keys, so it is unknown which of them the excerpt omits. Fetch them all on
			// demand
			attached.trees()
				.forEach((map) -> addTree(
						new Excerpt.Part(new PartitionTree(map, map, 0), part.size(), part.sizeBytes(), List.of()),
						excerpt, List.of(KeyRange.MIN_KEY)));
		}
	}

	private void addTree(Excerpt.Part part, Snapshot excerpt, List<byte[]> omitted) {
		String name = part.tree().name();
		this.trees.put(name,
				new RemoteTree(part, excerpt.map(name), omitted, (range, maxBytes) -> fetch(name, range, maxBytes)));
	}

	private Chunk fetch(String tree, KeyRange range, int maxBytes) {
		Deferral failure = this.failedFetch;
		if (failure == null) {
			try {
				this.context.statistics().fetches.incrementAndGet();
				return this.context.messenger()
					.fetch(this.group,
							new Fetch(this.lock.attempt(), this.grant.opNumber(), tree, List.of(range), maxBytes),
							this.context.commandTimeout().dividedBy(FETCHES_PER_TIME_LIMIT));
			}
			catch (VrException ex) {
				failure = Deferral.busy("entries of '%s' could not be fetched from group %s: %s".formatted(tree,
						this.group.number(), ex.getMessage()));
				this.failedFetch = failure;
			}
		}
		throw new DeferredException(failure);
	}

	void collect() {
		if (this.work != null) {
			WriteSetWriter record = new WriteSetWriter("", new byte[0]);
			record.reportTo(this.changes);
			this.work.addTo(record);
		}
	}

	long changedBytes() {
		return this.changes.bytes();
	}

	void refine() {
		this.changes.refine((name) -> Objects.requireNonNull(this.trees.get(name)));
	}

	StateQuota quota(StateLayout layout) {
		return new StateQuota(this.grant.quotaBytes(), layout, StateSize.of(this.grant.usedBytes()));
	}

	/**
	 * Return how much the changes grow the participant's state.
	 * @throws HandlerRefusal if that exceeds its quota, even without other transactions
	 */
	StateGrowth checkedGrowth(StateLayout layout) {
		StateQuota quota = quota(layout);
		StateGrowth growth = this.changes.growth(layout);
		if (quota.check(growth, false) == null) {
			return growth;
		}
		refine();
		growth = this.changes.growth(layout);
		StateQuota.Excess excess = quota.check(growth, false);
		if (excess != null) {
			QuotaRefusal refusal = new QuotaRefusal(quota, growth, excess);
			throw new HandlerRefusal(
					"In group %s: %s".formatted(this.group.number(), refusal.message(this.lock.command())),
					CommandRejectedException.Reason.STATE_FULL, refusal.isRetryable());
		}
		return growth;
	}

	/**
	 * Record how much the changes grow the participant's state.
	 * @return whether that fits into the quota that the lock has reserved there. If not,
	 * the transaction must not commit, because a participant cannot refuse a Commit
	 */
	boolean takeRoom(StateGrowth needed) {
		this.growth = needed.size();
		return LongStream.of(this.room.minus(this.growth).toArray()).allMatch((left) -> left >= 0);
	}

	int groupNumber() {
		return this.group.number();
	}

	/**
	 * Return the decision for this participant.
	 * @return the decision, or {@code null} if the handler has changed nothing there
	 */
	@Nullable Decision decision() {
		if (this.changes.isEmpty()) {
			return null;
		}
		this.shareable = this.last
				|| changedMaps().allMatch((map) -> map.hasFinalStatus(Objects.requireNonNull(this.work)));
		return new Decision(this.group, new Commit(this.lock.attempt(), this.grant.opNumber(), this.sequence, this.last,
				this.changes.encode(), indexes()));
	}

	byte[] decisionKey() {
		return ShardState.decisionKey(this.lock.attempt(), this.group.number(), this.sequence);
	}

	/**
	 * Record, on the loop, that the {@link #decision()} has been appended to the log.
	 * @return whether another command may run under this lock. It may not if the status
	 * of an index or a migration can change, because the status was copied with the lock
	 */
	boolean decided() {
		this.held.decided(this.changes, this.growth, this.last);
		return this.shareable;
	}

	private Map<String, List<String>> indexes() {
		Map<String, List<String>> indexes = new TreeMap<>();
		changedMaps()
			.forEach((map) -> indexes.put(map.name(), map.indexes().stream().map(MapIndex::treeName).toList()));
		return indexes;
	}

	private Stream<TypedMap<?, ?>> changedMaps() {
		return this.changes.trees().<TypedMap<?, ?>>mapMulti((tree, maps) -> {
			TypedMap<?, ?> map = this.context.service().maps().find(tree);
			if (map != null && map.isPartitioned()) {
				maps.accept(map);
			}
		});
	}

}
