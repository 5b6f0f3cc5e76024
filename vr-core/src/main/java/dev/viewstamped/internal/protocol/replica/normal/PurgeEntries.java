package dev.viewstamped.internal.protocol.replica.normal;

import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.session.ClientTableEntry;

/**
 * Appends the entries that the replicas need to purge obsolete data from their files. Not
 * in the paper.
 * <p>
 * A purge starts at the first entry of a period, so a quiet group gets an entry that only
 * advances the time. A client that has stopped never acknowledges its last replies, so
 * the primary does that for it after a period. Those requests then count as finished, and
 * are never executed again. Every protocol version has both kinds of entry.
 */
public final class PurgeEntries {

	private static final byte[] NO_PAYLOAD = {};

	private final ReplicaState state;

	private final CheckpointOptions options;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private long checkedNanos;

	public PurgeEntries(ReplicaState state, LogApplier applier, NormalCase normalCase) {
		this.state = state;
		this.options = state.options().checkpoints();
		this.applier = applier;
		this.normalCase = normalCase;
		this.checkedNanos = state.nowNanos();
	}

	/**
	 * Return whether it is time to call {@link #append()}.
	 */
	public boolean isDue() {
		return this.state.nowNanos() - this.checkedNanos >= this.options.purgeCheckNanos();
	}

	/**
	 * Append the entries that are needed now, if any. Only the primary calls this method.
	 */
	public void append() {
		this.checkedNanos = this.state.nowNanos();
		long periodNanos = this.options.purgeNanos();
		long nowNanos = this.normalCase.nextTimestampNanos();
		for (ClientTableEntry session : this.applier.clientTable().withResultsBefore(nowNanos - periodNanos)) {
			if (this.normalCase.hasCapacity()) {
				this.normalCase.propose(Operation.ACKNOWLEDGE, session.client(), session.session(),
						session.lastRequestNumber(), NO_PAYLOAD);
			}
		}
		if (nowNanos / periodNanos > this.state.log().lastTimestampNanos() / periodNanos) {
			this.normalCase.propose(Operation.ADVANCE_TIME, NO_PAYLOAD);
		}
	}

}
