package dev.viewstamped.internal.protocol.replica.checkpoint;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.CheckpointOptions;
import dev.viewstamped.internal.protocol.state.Checkpoint;

/**
 * Decides when a replica takes a checkpoint that no member has asked for. The paper takes
 * one after each interval (§5.1). That is cheap only for a small state: in a large one,
 * nearly every command changes another page, which would be encoded and digested for a
 * checkpoint that nobody reads.
 * <p>
 * A large state therefore gets a checkpoint when the journal has outgrown it, and when
 * the members are due to compare their digests. They are due at the first entry of each
 * period of replicated time, and when the group has become idle. In both cases all
 * members arrive at the same op-number without coordination.
 */
final class CheckpointPolicy {

	/**
	 * The number of view-change timeouts without an entry after which a skipped
	 * checkpoint is taken.
	 */
	private static final int IDLE_TIMEOUTS = 10;

	private final ReplicaState state;

	private final CheckpointOptions options;

	private final long startedNanos;

	/** The size of the state at the latest checkpoint. */
	private long stateBytes;

	/** The replicated time of the last applied entry. */
	private long timestampNanos;

	private long idleSinceNanos;

	/** Whether a checkpoint interval or comparison period ended without a checkpoint. */
	private boolean omitted;

	CheckpointPolicy(ReplicaState state) {
		this.state = state;
		this.options = state.options().checkpoints();
		this.startedNanos = state.nowNanos();
		this.idleSinceNanos = this.startedNanos;
	}

	/**
	 * Account for an applied entry.
	 */
	Due onApplied(Entry entry, boolean endsInterval) {
		long periodNanos = this.options.comparisonNanos();
		// Skip the first period, so that a short run does not depend on the time of day
		boolean startsPeriod = this.state.nowNanos() - this.startedNanos >= periodNanos
				&& CheckpointSchedule.slotsBetween(this.timestampNanos, entry.timestampNanos(), periodNanos) != 0;
		this.timestampNanos = entry.timestampNanos();
		this.idleSinceNanos = this.state.nowNanos();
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
	 * Return whether an idle replica is due to announce the digest of its state. It does
	 * so again in each comparison period, because an announcement can be lost.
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

	void onStarted() {
		this.omitted = false;
	}

	void onCompleted(Checkpoint checkpoint) {
		this.stateBytes = checkpoint.snapshot().encodedBytes();
	}

	void onInstalled(Checkpoint checkpoint, long newTimestampNanos) {
		this.timestampNanos = newTimestampNanos;
		this.omitted = false;
		onCompleted(checkpoint);
	}

	/**
	 * The checkpoint work that is due after an entry has been applied.
	 */
	enum Due {

		NOTHING,

		/** A checkpoint is due, unless one is in progress. */
		CHECKPOINT,

		/** A digest of exactly this state is due, for comparison with other members. */
		COMPARISON

	}

}
