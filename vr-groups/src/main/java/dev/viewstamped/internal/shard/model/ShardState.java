package dev.viewstamped.internal.shard.model;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.Ownership.Holder;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.Reservations;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.shard.model.ShardMessage.Commit;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Pause;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a group's replicated state says about groups, locks and decisions.
 */
public final class ShardState {

	/** The tree that maps the ID of a transaction attempt to its {@link Lock}. */
	public static final String LOCKS = "vr.group.locks";

	/** The tree of each {@link Decision} that a participant has yet to acknowledge. */
	public static final String DECISIONS = "vr.group.decisions";

	/** The tree that holds the {@link Pause} while the group is paused for a backup. */
	public static final String PAUSE = "vr.group.pause";

	/** The tree that holds why moving slots into this group has stalled, if it has. */
	public static final String STALL = "vr.group.stall";

	/** The tree that has an entry once the group has been drained and has retired. */
	public static final String RETIRED = "vr.group.retired";

	private final Function<String, Tree> trees;

	private final int number;

	private final @Nullable UUID id;

	private final @Nullable GroupDirectory directory;

	public ShardState(Function<String, Tree> trees, int number, @Nullable UUID id, @Nullable GroupDirectory directory) {
		this.trees = trees;
		this.number = number;
		this.id = id;
		this.directory = directory;
	}

	/**
	 * Return the quota without the temporary usage of transactions in progress.
	 */
	public static StateQuota settled(StateQuota quota, Function<String, Tree> trees) {
		long bytes = Stream.of(LOCKS, Ownership.LOCKED, DECISIONS, Reservations.TREE)
			.mapToLong((tree) -> trees.apply(tree).sizeBytes())
			.sum();
		return quota.withUsed(quota.used()
			.minus(StateSize.of(StateLayout.APPLICATION, bytes))
			.minus(Reservations.total(trees.apply(Reservations.TREE))));
	}

	public Tree tree(String name) {
		return this.trees.apply(name);
	}

	public Ownership ownership() {
		return Ownership.in(this.trees);
	}

	@Nullable UUID id() {
		return this.id;
	}

	public @Nullable GroupDirectory directory() {
		return this.directory;
	}

	public GroupDirectory listing() {
		return Objects.requireNonNull(this.directory);
	}

	/**
	 * Return whether this is group 0, and no other group has ever registered.
	 */
	public boolean isAlone() {
		return this.number == 0 && this.directory == null;
	}

	/**
	 * Return whether the stored directory lists this group with its current ID. After a
	 * restore, the result is false until all groups have registered again.
	 */
	public boolean isListed() {
		return this.directory != null && this.directory.lists(this.number, this.id) && this.directory.complete();
	}

	public boolean isRetired() {
		return tree(RETIRED).size() > 0;
	}

	/**
	 * Return why this group serves no partitions.
	 * @return the deferral, or {@code null} if it serves those that it owns
	 */
	public @Nullable Deferral obstacle() {
		if (isAlone()) {
			return null;
		}
		if (!isListed()) {
			return Deferral.busy(whyNotListed());
		}
		return isRetired() ? Deferral.moved("group %s has been drained".formatted(this.number)) : null;
	}

	private String whyNotListed() {
		if (this.directory == null) {
			return "group %s has not registered with group 0. The log of its primary says why".formatted(this.number);
		}
		// A complete directory here predates the restore, so it cannot show which groups
		// have registered again. Report all of them as missing
		boolean stale = this.directory.complete();
		List<Integer> missing = this.directory.groups()
			.stream()
			.filter((group) -> stale || group.id() == null)
			.map(ShardEntry::number)
			.toList();
		return "the restore waits until the groups %s have started from the same backup and registered with group 0"
			.formatted(missing);
	}

	/**
	 * Return why this group takes no part in a new transaction or move.
	 * @return the deferral, or {@code null} if it does
	 */
	public @Nullable Deferral obstacleToTransactions() {
		if (isAlone()) {
			return Deferral.busy("group 0 knows no other group");
		}
		Deferral obstacle = obstacle();
		return (obstacle == null && tree(PAUSE).size() > 0)
				? Deferral.busy("group %s has paused transactions for a backup".formatted(this.number)) : obstacle;
	}

	/**
	 * Return whether an index or a migration of a partitioned map has work left.
	 */
	public boolean hasUnfinishedJob() {
		return PartitionedMaps.in(tree(PartitionedMaps.TREE))
			.keySet()
			.stream()
			.anyMatch((map) -> MapStatus.in(this.trees, map).hasUnfinishedJob());
	}

	/**
	 * Return whether a map has entries that belong to no partition.
	 */
	public boolean hasGlobalEntries(String map) {
		return tree(map).size() > 0 && !PartitionedMaps.in(tree(PartitionedMaps.TREE)).containsKey(map);
	}

	/**
	 * Return why moving slots into this group has stalled, if it still lacks slots.
	 * @return the reason as a clause, or {@code null} if no move is stalled
	 */
	@Nullable String stall() {
		byte[] stored = tree(STALL).get(KeyRange.MIN_KEY);
		if (stored == null) {
			return null;
		}
		BitSet owned = ownership().owned();
		boolean due = IntStream.range(0, Partition.SLOTS)
			.anyMatch((slot) -> !owned.get(slot) && listing().homeOf(slot) == this.number);
		return due ? ShardJson.read(stored, String.class) : null;
	}

	public @Nullable Pause pause() {
		byte[] stored = tree(PAUSE).get(KeyRange.MIN_KEY);
		return (stored != null) ? ShardJson.read(stored, Pause.class) : null;
	}

	/**
	 * Return the ID of the backup for which the group is paused, or {@code null} if it is
	 * not paused or still has a transaction in progress.
	 */
	public @Nullable UUID cut() {
		Pause pause = pause();
		return (pause != null && tree(LOCKS).size() == 0 && tree(DECISIONS).size() == 0) ? pause.cut() : null;
	}

	public @Nullable Lock lock(UUID attempt) {
		byte[] stored = tree(LOCKS).get(keyOf(attempt));
		return (stored != null) ? ShardJson.read(stored, Holder.BYTES + Integer.BYTES, Lock.class) : null;
	}

	public @Nullable Holder holder(UUID attempt) {
		byte[] stored = tree(LOCKS).get(keyOf(attempt));
		return (stored != null) ? Holder.decode(stored) : null;
	}

	/**
	 * Return how many Commit messages have been applied under an attempt's lock.
	 */
	public int commits(UUID attempt) {
		return ByteBuffer.wrap(Objects.requireNonNull(tree(LOCKS).get(keyOf(attempt)))).getInt(Holder.BYTES);
	}

	public List<Holder> lockHolders() {
		List<Holder> holders = new ArrayList<>();
		for (Cursor cursor = tree(LOCKS).cursor(null, null); cursor.next();) {
			holders.add(Holder.decode(cursor.value()));
		}
		return holders;
	}

	public static byte[] encodeLock(Holder holder, int commits, Lock lock) {
		byte[] json = ShardJson.write(lock);
		return ByteBuffer.allocate(Holder.BYTES + Integer.BYTES + json.length)
			.put(holder.encode())
			.putInt(commits)
			.put(json)
			.array();
	}

	public static byte[] keyOf(UUID attempt) {
		return ByteBuffer.allocate(2 * Long.BYTES)
			.putLong(attempt.getMostSignificantBits())
			.putLong(attempt.getLeastSignificantBits())
			.array();
	}

	/**
	 * Return whether any decision of an attempt has yet to be acknowledged by a
	 * participant.
	 */
	public boolean hasDecision(UUID attempt, int participant) {
		return tree(DECISIONS).cursor(decisionKey(attempt, participant, 0), decisionKey(attempt, participant + 1, 0))
			.next();
	}

	public static byte[] decisionKey(UUID attempt, int participant, int sequence) {
		return KeyRange.concat(keyOf(attempt), new byte[] { (byte) participant, (byte) sequence });
	}

	/**
	 * The record of a committed transaction for one participant. It corresponds to the
	 * {@code committing} record of Oki and Liskov (1988).
	 *
	 * @param participant the number of the participant's group
	 * @param participantId the ID of that group
	 * @param commit what to send to it
	 */
	public record Decision(int participant, UUID participantId, Commit commit) {

		public Decision(ShardEntry participant, Commit commit) {
			this(participant.number(), Objects.requireNonNull(participant.id()), commit);
		}

		public byte[] key() {
			return decisionKey(this.commit.attempt(), this.participant, this.commit.sequence());
		}

	}

}
