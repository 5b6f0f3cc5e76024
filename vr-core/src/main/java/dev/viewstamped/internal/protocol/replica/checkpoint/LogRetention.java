package dev.viewstamped.internal.protocol.replica.checkpoint;

import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much of the log in memory can be dropped (§5.1).
 * <p>
 * Applied entries are needed only by replicas that lack them. Those that every replica
 * holds are therefore dropped at once, before the garbage collector has to promote them.
 * While a replica lags or is down, the log grows up to the limits of the
 * {@link CheckpointOptions}, and is then truncated after each interval.
 */
final class LogRetention {

	/**
	 * The maximum factor by which the number of retained entries grows for members that
	 * are fetching state.
	 */
	private static final int MAX_FETCHER_RETENTION_FACTOR = 10;

	/**
	 * Entries retained for fetching members may use the log's memory limit divided by
	 * this number.
	 */
	private static final int FETCHER_MEMORY_DIVISOR = 3;

	/** A log up to this size is never truncated further than usual to save memory. */
	private static final long LARGE_LOG_BYTES = 8L << 20;

	private final ReplicaState state;

	private final CheckpointSchedule schedule;

	private final FetchingMembers fetching;

	LogRetention(ReplicaState state, CheckpointSchedule schedule, FetchingMembers fetching) {
		this.state = state;
		this.schedule = schedule;
		this.fetching = fetching;
	}

	/**
	 * Drop the entries that no replica lacks. Those of the current interval remain, so
	 * that the latest checkpoint and the log still add up to the state.
	 * @param maxOpNumber the highest op-number that may be dropped
	 * @param latest the checkpoint that fetching members are offered
	 * @return the op-number after which the log starts
	 */
	long dropHeldEntries(long maxOpNumber, @Nullable Checkpoint latest) {
		Log log = this.state.log();
		long held = Math.min(Math.min(maxOpNumber, this.schedule.lastOpNumber()), this.state.witnesses().heldByAll());
		if (held > log.base().opNumber()) {
			log.truncate(Math.min(held, Math.min(this.fetching.neededOpNumber() - 1, wantedOpNumber(latest))));
		}
		return log.base().opNumber();
	}

	/**
	 * Truncate the log to its limits, but retain the entries that lagging members are
	 * about to fetch. That retention is limited, so that a member that makes no progress
	 * cannot prevent truncation forever.
	 * @param maxOpNumber the highest op-number that may be dropped
	 * @param latest the checkpoint that fetching members are offered
	 * @return the op-number up to which entries may have been dropped
	 */
	long enforceLimits(long maxOpNumber, @Nullable Checkpoint latest) {
		long through = Math.min(maxOpNumber, dispensableOpNumber(latest));
		CheckpointOptions options = this.state.options().checkpoints();
		long entries = options.retainedEntries();
		long bytes = options.retainedBytes();
		long needed = through + 1 - this.fetching.neededOpNumber();
		if (needed > 0) {
			entries = Math.max(entries, Math.min(needed, MAX_FETCHER_RETENTION_FACTOR * entries));
			bytes = Math.max(bytes, options.maxLogBytes() / FETCHER_MEMORY_DIVISOR);
		}
		this.state.log().truncate(through, entries, bytes);
		return through;
	}

	private long dispensableOpNumber(@Nullable Checkpoint latest) {
		if (this.state.log().bytes() > Math.max(this.state.options().checkpoints().maxLogBytes() / 2,
				LARGE_LOG_BYTES)) {
			// The log is over half of its memory limit, so keep only the current
			// checkpoint interval and not the previous one
			return this.schedule.lastOpNumber();
		}
		return Math.min(this.schedule.previousOpNumber(), wantedOpNumber(latest));
	}

	/**
	 * Return the op-number after which a member that fetches the checkpoint needs the
	 * log.
	 */
	private long wantedOpNumber(@Nullable Checkpoint latest) {
		return (latest != null && this.fetching.wantsCheckpoint()) ? latest.opNumber() : Long.MAX_VALUE;
	}

}
