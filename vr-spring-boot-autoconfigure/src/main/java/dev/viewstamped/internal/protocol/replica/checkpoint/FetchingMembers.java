package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.state.Checkpoint;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the members that are fetching state from this replica, and pins the checkpoints
 * (§5.1) and log entries (§5.2) that they still need. Otherwise a member that fetches
 * more slowly than checkpoints are taken would never have one whole, and one that has it
 * would find the log that follows cut. At most one checkpoint is held for each member and
 * few altogether; a member that does not ask any more is forgotten soon.
 */
public final class FetchingMembers {

	private static final int MAX_HELD = 3;

	private static final int LEASE_TIMEOUTS = 4;

	private final ReplicaState state;

	/** Members that fetch a checkpoint. */
	private final Map<Integer, Need> pages = new HashMap<>();

	/** Members that fetch entries. */
	private final Map<Integer, Need> entries = new HashMap<>();

	public FetchingMembers(ReplicaState state) {
		this.state = state;
	}

	/**
	 * A member asks for pages of a checkpoint.
	 */
	void asksFor(int memberId, Checkpoint checkpoint) {
		long held = this.pages.values().stream().map(Need::held).distinct().count();
		if (held < MAX_HELD || this.pages.containsKey(memberId) || find(Checkpoints.idOf(checkpoint)) != null) {
			this.pages.put(memberId, new Need(checkpoint, checkpoint.opNumber() + 1, this.state.nowNanos()));
		}
	}

	/**
	 * A member asks for entries.
	 */
	void asksFor(int memberId, long fromOpNumber) {
		this.entries.put(memberId, new Need(null, fromOpNumber, this.state.nowNanos()));
	}

	/**
	 * A member asks for what is not here.
	 */
	void forget(int memberId) {
		this.pages.remove(memberId);
		this.entries.remove(memberId);
	}

	/**
	 * A checkpoint that a member asks for.
	 */
	@Nullable Checkpoint find(CheckpointId id) {
		for (Need need : this.pages.values()) {
			if (need.held() != null && Checkpoints.idOf(need.held()).equals(id)) {
				return need.held();
			}
		}
		return null;
	}

	/**
	 * The first op-number that a member will ask for next.
	 * @return {@link Long#MAX_VALUE} if none asks
	 */
	long neededOpNumber() {
		return Stream.concat(this.pages.values().stream(), this.entries.values().stream())
			.mapToLong(Need::fromOpNumber)
			.min()
			.orElse(Long.MAX_VALUE);
	}

	void tick() {
		this.pages.values().removeIf(this::isOver);
		this.entries.values().removeIf(this::isOver);
	}

	private boolean isOver(Need need) {
		return this.state.nowNanos() - need.askedNanos() > LEASE_TIMEOUTS
				* this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * What a member needs next.
	 *
	 * @param held the checkpoint that it fetches; {@code null} if it fetches entries
	 * @param fromOpNumber where the log begins that it needs
	 * @param askedNanos when it asked last
	 */
	private record Need(@Nullable Checkpoint held, long fromOpNumber, long askedNanos) {

	}

}
