package dev.viewstamped.internal.shard.transaction;

import java.util.Map;
import java.util.NavigableMap;

import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.shard.member.Messenger;
import dev.viewstamped.internal.shard.model.ShardMessage.Commit;
import dev.viewstamped.internal.shard.model.ShardMessage.Grant;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Release;
import dev.viewstamped.internal.shard.transaction.Attempt.Step;
import org.jspecify.annotations.Nullable;

/**
 * The lock of an {@link Attempt} in one group, and the changes that its commands have
 * made in that group so far. Confined to the replica's loop.
 */
final class HeldLock {

	private final Step step;

	private final Lock lock;

	private final Grant grant;

	private int decisions;

	/** The changes so far, by tree. Copied on write, as handler threads read them. */
	private Map<String, NavigableMap<byte[], byte @Nullable []>> changes = Map.of();

	private StateSize room;

	private boolean released;

	HeldLock(Step step, Lock lock, Grant grant) {
		this.step = step;
		this.lock = lock;
		this.grant = grant;
		this.room = StateSize.of(grant.roomBytes());
	}

	Step step() {
		return this.step;
	}

	Lock lock() {
		return this.lock;
	}

	Grant grant() {
		return this.grant;
	}

	int decisions() {
		return this.decisions;
	}

	/**
	 * Return the changes of all commands that have run under this lock, by tree name,
	 * with {@code null} for removed entries.
	 */
	Map<String, NavigableMap<byte[], byte @Nullable []>> changes() {
		return this.changes;
	}

	/**
	 * Return how much of the quota that the lock has reserved is still unused.
	 */
	StateSize room() {
		return this.room;
	}

	/**
	 * Record a commit decision that is in the log, and deduct the space that its changes
	 * need from the state quota that this lock has reserved. Space that they free is not
	 * added back, because the participant may give it to other requests.
	 * @param last whether the decision's Commit message releases the lock
	 */
	void decided(ParticipantChanges decided, StateSize growth, boolean last) {
		this.decisions++;
		this.released = last;
		if (!last) {
			this.changes = decided.addedTo(this.changes);
			this.room = this.room.minus(QuotaReservation.takenBy(growth));
		}
	}

	/**
	 * Send a Release, unless one was sent or the last Commit releases the lock.
	 */
	void release(Messenger messenger) {
		if (!this.released) {
			this.released = true;
			messenger.release(this.step.group(), new Release(this.lock.attempt(), this.decisions));
		}
	}

}
