package dev.viewstamped.internal.protocol.replica.transfer;

import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Notices when commands outrun a state transfer, so that one checkpoint is needed right
 * after another, and then asks the primary to {@link SlowDown slow down}.
 */
final class RepeatedFetches {

	/** A fetch that starts within this many view-change timeouts is a repetition. */
	private static final int REPETITION_TIMEOUTS = 30;

	private final ReplicaState state;

	private boolean completed;

	/** When the latest fetch started or, once it is complete, ended. */
	private long sinceNanos;

	/** The longest of the completed fetches that have followed each other. */
	private long fetchNanos;

	private long sentNanos;

	RepeatedFetches(ReplicaState state) {
		this.state = state;
		this.sentNanos = state.nowNanos();
	}

	void onStarted() {
		if (this.completed && this.state.nowNanos() - this.sinceNanos > REPETITION_TIMEOUTS
				* this.state.timing().viewChangeTimeoutNanos()) {
			this.fetchNanos = 0;
		}
		this.completed = false;
		this.sinceNanos = this.state.nowNanos();
	}

	void onCompleted() {
		this.fetchNanos = Math.max(this.fetchNanos, this.state.nowNanos() - this.sinceNanos);
		this.completed = true;
		this.sinceNanos = this.state.nowNanos();
	}

	/**
	 * Called when pages have arrived, so a transfer that is stuck slows nobody down. All
	 * members are asked, because a recovering replica may not know the primary.
	 */
	void onProgress() {
		long heartbeatNanos = this.state.timing().heartbeatIntervalNanos();
		if (this.fetchNanos >= heartbeatNanos && this.state.nowNanos() - this.sentNanos >= heartbeatNanos) {
			this.sentNanos = this.state.nowNanos();
			this.state.participants().broadcast(new SlowDown(this.state.header(), this.fetchNanos));
		}
	}

}
