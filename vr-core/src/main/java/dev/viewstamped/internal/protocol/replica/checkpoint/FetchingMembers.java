package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the members that are fetching state from this replica, and pins the checkpoints
 * (§5.1) and log entries (§5.2) that they still need. Without this, a member that fetches
 * more slowly than checkpoints are taken would never complete one, or would find the
 * subsequent log already truncated. At most one checkpoint is pinned per member, and only
 * a few in total. A pin expires soon after the member stops sending requests. Repeating
 * the same request does not count as progress, and only a limited part of the log is
 * retained for a member that makes none.
 */
public final class FetchingMembers {

	private static final int MAX_PINNED = 3;

	private static final int LEASE_TIMEOUTS = 4;

	private final ReplicaState state;

	/** The members that are fetching a checkpoint. */
	private final Map<Integer, Pin> pages = new HashMap<>();

	/** The members that are fetching entries. */
	private final Map<Integer, Pin> entries = new HashMap<>();

	/** When a member last made progress in fetching a checkpoint, if recently. */
	private @Nullable Long progressNanos;

	private @Nullable CheckpointId lastOffer;

	public FetchingMembers(ReplicaState state) {
		this.state = state;
	}

	/**
	 * Record that a member needs a checkpoint, but has not asked for a specific one.
	 * @param offer the checkpoint offered to it, or {@code null} if one is being taken
	 */
	void onDemand(@Nullable CheckpointId offer) {
		if (offer == null || !offer.equals(this.lastOffer)) {
			this.progressNanos = this.state.nowNanos();
		}
		this.lastOffer = offer;
	}

	/**
	 * Return whether a member is fetching a checkpoint, or is about to.
	 */
	boolean wantsCheckpoint() {
		return this.progressNanos != null;
	}

	/**
	 * Record a member's request for pages of a checkpoint.
	 */
	void onRequest(GetPages request, Checkpoint checkpoint) {
		int memberId = request.header().from();
		Pin previous = this.pages.get(memberId);
		if (previous != null && !previous.repeats(request)) {
			this.progressNanos = this.state.nowNanos();
		}
		long pinned = this.pages.values().stream().map(Pin::pinned).distinct().count();
		if (pinned < MAX_PINNED || previous != null || find(Checkpoints.idOf(checkpoint)) != null) {
			this.pages.put(memberId, new Pin(checkpoint, request, checkpoint.opNumber() + 1, this.state.nowNanos()));
		}
	}

	void onRequest(int memberId, long fromOpNumber) {
		this.entries.put(memberId, new Pin(null, null, fromOpNumber, this.state.nowNanos()));
	}

	/**
	 * Release the pins of a member that requested data that is no longer available.
	 */
	void release(int memberId) {
		this.pages.remove(memberId);
		this.entries.remove(memberId);
	}

	@Nullable Checkpoint find(CheckpointId id) {
		for (Pin pin : this.pages.values()) {
			if (pin.pinned() != null && Checkpoints.idOf(pin.pinned()).equals(id)) {
				return pin.pinned();
			}
		}
		return null;
	}

	/**
	 * Return the lowest op-number that any member will request next.
	 * @return the op-number, or {@link Long#MAX_VALUE} if no member is fetching
	 */
	long neededOpNumber() {
		return Stream.concat(this.pages.values().stream(), this.entries.values().stream())
			.mapToLong(Pin::fromOpNumber)
			.min()
			.orElse(Long.MAX_VALUE);
	}

	void tick() {
		this.pages.values().removeIf((pin) -> isExpired(pin.requestedNanos()));
		this.entries.values().removeIf((pin) -> isExpired(pin.requestedNanos()));
		if (this.progressNanos != null && isExpired(this.progressNanos)) {
			this.progressNanos = null;
		}
	}

	private boolean isExpired(long requestedNanos) {
		return this.state.nowNanos() - requestedNanos > LEASE_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * The data that a member needs next.
	 *
	 * @param pinned the checkpoint that it is fetching, or {@code null} if it is fetching
	 * entries
	 * @param request its latest request for pages of that checkpoint
	 * @param fromOpNumber the first op-number that it needs
	 * @param requestedNanos the time of its latest request
	 */
	private record Pin(@Nullable Checkpoint pinned, @Nullable GetPages request, long fromOpNumber,
			long requestedNanos) {

		boolean repeats(GetPages next) {
			return this.request != null && this.request.offset() == next.offset()
					&& this.request.pages().equals(next.pages());
		}

	}

}
