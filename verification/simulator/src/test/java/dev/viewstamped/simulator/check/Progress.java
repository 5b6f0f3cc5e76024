package dev.viewstamped.simulator.check;

import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.TransferReport;
import org.jspecify.annotations.Nullable;

/**
 * Counts the housekeeping that a long-running group needs: checkpoints, log truncations,
 * state transfers and restarts from disk. It also counts the situations that the
 * workloads must reach.
 */
public final class Progress {

	private final SortedMap<Kind, Long> counts = new TreeMap<>();

	/**
	 * Record a step of a process.
	 * @param before the report after the previous step, or {@code null} at the first step
	 * @param now the current report
	 * @param restored the number of times that the state was restored during the step
	 */
	void onStep(@Nullable ReplicaReport before, ReplicaReport now, int restored) {
		if (before == null) {
			return;
		}
		count(Kind.CHECKPOINT_TAKEN,
				now.statistics().checkpoints().taken() - before.statistics().checkpoints().taken());
		count(Kind.LOG_TRUNCATED,
				(now.statistics().firstOpNumber() > before.statistics().firstOpNumber() && restored == 0) ? 1 : 0);
		count(Kind.TRANSFER_FINISHED, restored);
		count(Kind.BACKUP_RESTORED,
				(now.membership().restoredFrom() != null && before.membership().restoredFrom() == null) ? 1 : 0);
		count(Kind.EPOCH_STARTED, now.configuration().epoch() - before.configuration().epoch());
		count(Kind.RETIRED, (now.status() == Status.RETIRED && before.status() != Status.RETIRED) ? 1 : 0);
		countQuorums(before, now);
		TransferReport last = before.statistics().transfer();
		TransferReport transfer = now.statistics().transfer();
		if (transfer != null && last == null) {
			count(Kind.TRANSFER_STARTED, 1);
		}
		else if (transfer != null && last != null) {
			count(Kind.TRANSFER_MOVED, (transfer.opNumber() != last.opNumber()) ? 1 : 0);
			count(Kind.PAGE_FETCHED, Math.max(0, transfer.pages() - last.pages()));
		}
	}

	/**
	 * Count each event once, at the primary that it leads to.
	 */
	private void countQuorums(ReplicaReport before, ReplicaReport now) {
		if (now.role() != Role.PRIMARY) {
			return;
		}
		ExpectedQuorums quorums = ExpectedQuorums.of(now.configuration());
		int old = before.configuration().replicationQuorumMax();
		if (old != quorums.limit()) {
			count((old == 0) ? Kind.QUORUM_LIMIT_SET
					: (quorums.limit() == 0) ? Kind.QUORUM_LIMIT_REMOVED : Kind.QUORUM_LIMIT_CHANGED, 1);
		}
		else if (old != 0 && before.configuration().epoch() != now.configuration().epoch()) {
			count(Kind.QUORUM_LIMIT_INHERITED, 1);
		}
		else if (before.status() == Status.VIEW_CHANGE && quorums.replication() < quorums.majority()) {
			count(Kind.VIEW_WITH_SMALL_QUORUM, 1);
		}
	}

	public void count(Kind kind, long more) {
		if (more > 0) {
			this.counts.merge(kind, more, Long::sum);
		}
	}

	public SortedMap<Kind, Long> counts() {
		return new TreeMap<>(this.counts);
	}

	/**
	 * The events that are counted.
	 */
	public enum Kind {

		CHECKPOINT_TAKEN, LOG_TRUNCATED, TRANSFER_STARTED, TRANSFER_MOVED, PAGE_FETCHED, TRANSFER_FINISHED,
		RESUMED_FROM_DISK, DISK_NOT_TRUSTED, STATE_REWRITTEN, START_FAILED_ON_READ, JOINED, EPOCH_STARTED, RELOCATED,
		RETIRED, COMMAND_OFF_THE_LOOP, COMMAND_ABORTED, COMMAND_OVER_QUOTA, UPGRADE_STARTED, ALARM_OBSERVED,
		READ_UNDER_LEASE, LOCK_TAKEN, INDEX_READ, WRITE_WITHOUT_INDEX, ENTRY_REINDEXED, INDEX_REBUILT,
		REFUSED_WHILE_INDEXING, DUPLICATE_REFUSED, EXPIRED_ENTRY_HIDDEN, EXPIRED_ENTRY_REMOVED, RESTORED_MAP_READ,
		ENTRY_MIGRATED, CALL_REPLAYED, RETRY_REPLAYED, EXPIRED_KEY_REUSED, RUN_WITH_WITNESS, RUN_WITH_STATE_WITNESS,
		RUN_WITH_LOG_WITNESS, WITNESS_PASSED_VIEW, REFUSED_BY_WITNESS, ENTRIES_FROM_WITNESS, WITNESS_SKIPPED,
		WITNESS_OVERFLOWED, WITNESS_ADDED, WITNESS_REMOVED, WITNESS_FIRST_OF_EPOCH, SECOND_WITNESS_REFUSED,
		MEMBER_CONVERTED, BACKUP_TAKEN, BACKUP_RESTORED, QUORUM_LIMIT_SET, QUORUM_LIMIT_CHANGED, QUORUM_LIMIT_REMOVED,
		QUORUM_LIMIT_INHERITED, VIEW_WITH_SMALL_QUORUM, RUN_WITH_SMALL_QUORUM;

		public String text() {
			return name().toLowerCase(Locale.ROOT).replace('_', ' ');
		}

	}

}
