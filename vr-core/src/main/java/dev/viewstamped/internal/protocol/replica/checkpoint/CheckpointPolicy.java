package dev.viewstamped.internal.protocol.replica.checkpoint;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.state.Checkpoint;

/**
 * Decides when a replica takes a checkpoint that no member has asked for. The paper takes
 * one at regular intervals (§5.1). That is done here only for a small state, because
 * encoding and hashing the changed parts of a large state is expensive.
 * <p>
 * A large state gets a checkpoint when the journal has outgrown it, and when the members
 * are due to compare digests to detect divergence. They compare at the first log entry of
 * each comparison period, and when the group has become idle. In both cases all members
 * choose the same op-number without coordination.
 * <p>
 * It also gets one when heavy writing has ended, so that the next member that fetches the
 * state need not wait while all those changes are hashed.
 */
final class CheckpointPolicy {

	/**
	 * The idle time, in view-change timeouts, after which a replica takes a checkpoint
	 * that it skipped under load.
	 */
	private static final int IDLE_TIMEOUTS = 10;

	/** The least size of the commands of heavy writing, in checkpoint intervals. */
	private static final int BURST_INTERVALS = 4;

	/**
	 * Heavy writing has ended once a view-change timeout adds less than this part to it.
	 */
	private static final int LULL_DIVISOR = 256;

	private final ReplicaState state;

	private final CheckpointOptions options;

	private final long startedNanos;

	/** The size of the state at the latest checkpoint. */
	private long stateBytes;

	/** The replicated time of the last applied entry. */
	private long timestampNanos;

	private long idleSinceNanos;

	/** Whether a scheduled checkpoint was skipped, and none has been started since. */
	private boolean omitted;

	/** The size of the commands that have been applied since the last checkpoint. */
	private long unhashedBytes;

	/** That size at {@link #sampledNanos}. */
	private long sampledBytes;

	private long sampledNanos;

	CheckpointPolicy(ReplicaState state) {
		this.state = state;
		this.options = state.options().checkpoints();
		this.startedNanos = state.nowNanos();
		this.idleSinceNanos = this.startedNanos;
		this.sampledNanos = this.startedNanos;
	}

	Due onApplied(Entry entry, boolean endsInterval) {
		long periodNanos = this.options.comparisonNanos();
		// Periodic digest comparisons are aligned to the clock. Skip them until this
		// replica has run for a full period, so that short runs behave the same at any
		// time of day
		boolean startsPeriod = this.state.nowNanos() - this.startedNanos >= periodNanos
				&& CheckpointSchedule.slotsBetween(this.timestampNanos, entry.timestampNanos(), periodNanos) != 0;
		this.timestampNanos = entry.timestampNanos();
		this.idleSinceNanos = this.state.nowNanos();
		this.unhashedBytes += entry.payload().length;
		this.omitted |= endsInterval || startsPeriod;
		if (startsPeriod) {
			return Due.COMPARISON;
		}
		return (endsInterval && (isStateSmall() || this.state.durability().hasLongJournal())) ? Due.CHECKPOINT
				: Due.NOTHING;
	}

	boolean isStateSmall() {
		return this.stateBytes <= this.options.smallStateBytes();
	}

	/**
	 * Return whether an idle replica should now send the digest of its state to the other
	 * members, which use it to detect divergence. It does so periodically, because the
	 * message can be lost.
	 */
	boolean pollIdle() {
		long idleNanos = this.state.nowNanos() - this.idleSinceNanos;
		boolean due = idleNanos >= this.options.comparisonNanos()
				|| (this.omitted && idleNanos >= IDLE_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos());
		if (due) {
			this.idleSinceNanos = this.state.nowNanos();
		}
		return due;
	}

	/**
	 * Return whether heavy writing has just ended.
	 */
	boolean pollLull() {
		if (this.state.nowNanos() - this.sampledNanos < this.state.timing().viewChangeTimeoutNanos()) {
			return false;
		}
		long addedBytes = this.unhashedBytes - this.sampledBytes;
		this.sampledNanos = this.state.nowNanos();
		this.sampledBytes = this.unhashedBytes;
		return this.unhashedBytes / BURST_INTERVALS > this.options.intervalBytes()
				&& addedBytes < this.unhashedBytes / LULL_DIVISOR;
	}

	void onStarted() {
		this.unhashedBytes = 0;
		this.sampledBytes = 0;
		this.omitted = false;
	}

	void onCompleted(Checkpoint checkpoint) {
		this.stateBytes = checkpoint.snapshot().encodedBytes();
	}

	void onInstalled(Checkpoint checkpoint, long newTimestampNanos) {
		this.timestampNanos = newTimestampNanos;
		onStarted();
		onCompleted(checkpoint);
	}

	/**
	 * The checkpoint work that is due after an entry has been applied.
	 */
	enum Due {

		NOTHING,

		/** A checkpoint is due, unless one is in progress. */
		CHECKPOINT,

		/** The state at this op-number must be hashed, to compare it across members. */
		COMPARISON

	}

}
