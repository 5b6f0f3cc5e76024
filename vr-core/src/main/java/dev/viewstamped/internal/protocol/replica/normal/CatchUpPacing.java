package dev.viewstamped.internal.protocol.replica.normal;

import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Spaces out commands while a replica asks to {@link SlowDown slow down}, so that the
 * entries of one whole attempt fit into the log that is retained for it. Otherwise, heavy
 * writing would keep that replica out of the group for as long as it lasts. No command
 * causes a pause of more than half a second.
 */
final class CatchUpPacing {

	/** Half of the part of the log's memory that is retained for fetching replicas. */
	private static final int LOG_DIVISOR = 6;

	/** For how many view-change timeouts a request holds. */
	private static final int REQUEST_TIMEOUTS = 3;

	/** Lets lock renewals and other calls that wait behind a pause finish in time. */
	private static final long MAX_PAUSE_NANOS = 500_000_000;

	/** The heap that an entry takes besides its payload. */
	private static final int ENTRY_BYTES = 128;

	private final ReplicaState state;

	private long attemptNanos;

	private long endNanos;

	private long nextCommandNanos;

	CatchUpPacing(ReplicaState state) {
		this.state = state;
		this.endNanos = state.nowNanos();
		this.nextCommandNanos = state.nowNanos();
	}

	void on(SlowDown request) {
		if (request.neededOpNumber() >= this.state.log().firstOpNumber()) {
			return;
		}
		this.attemptNanos = Math.max(isActive() ? this.attemptNanos : 0, request.attemptNanos());
		this.endNanos = this.state.nowNanos() + REQUEST_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
	}

	void onAppended(Entry entry) {
		if (isActive()) {
			long heartbeatNanos = this.state.timing().heartbeatIntervalNanos();
			// Time that was unused during the last heartbeat interval still counts
			this.nextCommandNanos = Math.max(this.nextCommandNanos, this.state.nowNanos() - heartbeatNanos)
					+ pauseNanos(entry.payload().length);
		}
	}

	/** Return for how long an entry with a payload of this size delays the next one. */
	long pauseNanos(int payloadBytes) {
		if (!isActive()) {
			return 0;
		}
		double share = (double) LOG_DIVISOR * (ENTRY_BYTES + payloadBytes)
				/ this.state.options().checkpoints().maxLogBytes();
		return Math.min(MAX_PAUSE_NANOS, (long) (share * this.attemptNanos));
	}

	boolean isPausing() {
		return this.state.nowNanos() < this.nextCommandNanos;
	}

	private boolean isActive() {
		return this.state.nowNanos() < this.endNanos;
	}

}
